// Code generated from openapi.json by scripts/generate.js. DO NOT EDIT.

/** A part of a provider's API, and its use. */
export type APIArea = {
  /** The host and the beginning of the path, such as api.example.com/v1/contacts. `*` stands for a part that differs between accounts. */
  area: string
  /** The last day (UTC) with a successful request through the proxy. It is absent if there has been none since `usage_since`. */
  last_used?: string
  /** Whether the area was used in the last 30 days: used, unused or unknown. */
  use: string
  /** The scopes that give access to the area, as far as the catalogue knows. */
  scopes: Array<string>
}

/** How the provider's API reports errors, if it does not use HTTP statuses in the usual way. Each list contains error codes of the provider, or HTTP statuses in the form `http_440`. Look for the answer's error code first, and then for its status. If neither is listed, status 401 means that the credential was refused. */
export type APIErrors = {
  /** Where the error code is in the body, as field names joined by dots. */
  code_field?: string
  /** Where the error's text is in the body. Compare that text with the lists, like a code. */
  message_field?: string
  /** A field of the body that has the value `ok_value` if the request succeeded. */
  ok_field?: string
  /** The value that means success. The default is `true`. */
  ok_value?: string
  /** True if errors can come with a 2xx status. That is also the case if `ok_field` is set. */
  with_200?: boolean
  /** The credential does not work. Report its generation to grantd. */
  refused?: Array<string>
  /** The credential works, but lacks the permission for this request. */
  forbidden?: Array<string>
  /** A quota or a rate limit is reached. */
  limited?: Array<string>
  /** The provider has a fault of its own. */
  unavailable?: Array<string>
  /** A secret of the integration is wrong. */
  misconfigured?: Array<string>
}

/** One customer's connection to a provider, without its secrets. An API key with neither `accounts:read` nor `tokens:read` reads only what it needs for the proxy: `id`, `tenant`, `type`, `integration`, `provider`, `state`, `reason`, `api_base_urls`, `git_url`, and `organisations` without their names. The other fields are empty for it. */
export type Account = {
  /** The account's id, which is unique within its tenant. */
  id: string
  /** The customer to whom the account belongs. */
  tenant: string
  /** The account's display name, if it has one. */
  name?: string
  /** The person of the tenant to whom the account belongs. It is absent if the account is shared. */
  user?: string
  /** Your application's own labels, if the account has any. */
  labels?: Record<string, string>
  /** The kind of credential that the account holds. */
  type: ("oauth2" | "client_credentials" | "jwt_bearer" | "token_exchange" | "api_key" | "basic" | "values" | "values_exchange")
  /** The id of the account's integration. */
  integration: string
  /** The provider's id in the catalogue, or `custom`. */
  provider: string
  /** Whether the account's credential works. grantd does not currently use the state `pending`. */
  state: ("pending" | "active" | "needs_reauth" | "disconnected")
  /** Why the account is in `needs_reauth`. It is empty in other states. */
  reason: string
  /** The scopes that the provider granted. If the provider renamed a scope, both names are listed. */
  scopes: Array<string>
  /** The scopes that grantd asked for. The list is empty if they are not known. */
  requested_scopes: Array<string>
  /** The scopes that were requested and not granted. The HTTP API counts a refresh token as a grant of `offline_access`. */
  missing_scopes: Array<string>
  /** The scopes that the provider's API demanded when it refused proxied requests. Some APIs name several scopes of which one is enough. */
  needed_scopes?: Array<string>
  /** The account's values for variables in the provider's addresses. They take precedence over the integration's. */
  variables: Record<string, string>
  /** What the provider has said about the account, such as `instance_url`. Facts are not secret. */
  facts: Record<string, string>
  holder?: Holder
  /** The organisations that the account opens, if the provider names any. It has at most 100. */
  organisations?: Array<Organisation>
  /** A number that grows whenever the account gets a new credential or token. */
  generation: number
  /** When the access token or key expires. It is null if it never expires, or if the time is not known. */
  expires_at: (string | null)
  /** When grantd will refresh the token. It is null if no refresh is planned. */
  next_refresh_at: (string | null)
  /** When the last successful refresh happened. It is null before the first one. */
  last_refresh_at: (string | null)
  /** The number of refreshes that have failed in a row. */
  failures: number
  /** When the account was created. */
  created_at: (string | null)
  /** When the account last changed. */
  updated_at: (string | null)
  connection_log?: ConnectionLog
  /** Present if the account was restored from a backup. `waiting` means that its refresh token has not been tried yet. `unchecked` means that it has no refresh token to try, or is observed. `live` means that the provider has issued a new token since the restore. */
  restored?: ("waiting" | "unchecked" | "live")
  /** Present and true if grantd lets the access token expire, because nobody has used the account lately. The next caller then waits for one refresh. */
  resting?: true
  /** Present and true if another system refreshes the account. */
  observed?: true
  /** Present and true if adopting this observed account needs `source_stopped`. Its refresh token may rotate, and came from an export of a running cluster, or was delivered by a hand-back. */
  source_may_refresh?: true
  /** When grantd told the other system to stop refreshing this observed account. */
  adopted_at?: string
  /** When grantd stopped refreshing this observed account. The field disappears when you import newer tokens. */
  handed_back_at?: string
  /** The recorded state of the account's adoption or hand-back. */
  handover?: Handover
  /** The expiry time of a credential that grantd cannot renew. The field appears at most 14 days before that time. */
  credential_expires_at?: string
  last_check?: Check
  /** Whether grantd knows whose OAuth grant the account holds. If it does not, it cannot refuse another person at a reconnect, or see that other accounts share the grant. */
  identity?: ("known" | "unknown")
  unusable?: Unusable
  /** Since when all proxied calls of this active account have failed. The field appears after three failures in a row, and disappears when a call succeeds or the account is reconnected. */
  calls_failing_since?: string
  /** The recent periods in which proxied calls failed, newest first. */
  call_failures?: Array<CallFailure>
  /** The id of the incident that may still bring back an account in `needs_reauth`. While it is present, grantd retries by itself, and the customer need not reconnect yet. */
  incident?: string
  retry?: Retry
  wait?: Wait
  /** The base URLs of the provider's API for this account. The proxy uses the first by default. Only the call that gets a single account returns this field. */
  api_base_urls?: Array<string>
  /** The base URL of the provider's git repositories. Only the call that gets a single account returns this field. */
  git_url?: string
  /** A text for people. After an import, it says what keeps the account from working, such as a missing fact that the URL of the provider's API needs. In a GET of one account, it says that `revocations` could not be read. */
  warning?: string
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
  revocations?: AccountRevocations
  use?: AccountUse
}

/** A change of an account. It needs at least one field, and a session can send only `name`. */
export type AccountChange = {
  /** One line of at most 256 bytes. An empty text removes the name. */
  name?: string
  /** Replace all labels of the account. An empty object removes them. */
  labels?: Record<string, string>
  /** Gives a shared account to this user, which cannot be undone. */
  user?: string
}

/** A page of accounts. */
export type AccountList = {
  /** The accounts. */
  accounts: Array<Account>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A change of an account, which needs at least one field. You can also send back the answer of a GET: the read-only fields are ignored in a body that has `id`, and refused in any other. */
export type AccountPatch = {
  /** One line of at most 256 bytes. An empty text removes the name. */
  name?: string
  /** Replace all labels of the account. An empty object removes them. */
  labels?: Record<string, string>
  /** Gives a shared account to this user, which cannot be undone. */
  user?: string
  /** Read-only. It must equal the id in the path. */
  id?: unknown
  /** Read-only. It must equal the tenant in the path. */
  tenant?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  type?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  integration?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  provider?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  state?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  reason?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  scopes?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  requested_scopes?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  missing_scopes?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  needed_scopes?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  variables?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  facts?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  holder?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  organisations?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  generation?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  expires_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  next_refresh_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  last_refresh_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  failures?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  created_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  updated_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  connection_log?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  restored?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  resting?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  observed?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  source_may_refresh?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  adopted_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  handed_back_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  handover?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  credential_expires_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  last_check?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  identity?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  unusable?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  calls_failing_since?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  call_failures?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  incident?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  retry?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  wait?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  api_base_urls?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  git_url?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  warning?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  replica?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  revocations?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  use?: unknown
}

/** What has become of the grants that an account has given up. Only the call that gets a single account returns it. It is absent if there are no such grants, or if the shard's leader has not said in time. */
export type AccountRevocations = {
  /** The grant of the last disconnect. It is absent if no disconnect is known. */
  last?: GrantRevocation
  /** The other grants whose tokens are still stored, and the latest finished ones, newest first. Only keys for all accounts get this field. */
  earlier?: Array<GrantRevocation>
  /** The number of all grants besides `last` with each outcome, as in a revocation's report. Only keys for all accounts get this field. */
  other_grants?: Record<string, number>
}

/** Says when an account was last used, which means that a caller got its credential, or sent a request through the proxy or the MCP gateway. grantd cannot see the calls that an application sends directly to the provider. Only the call that gets a single account returns this object, and only to keys with `accounts:read`. It is absent if it could not be read. */
export type AccountUse = {
  /** The last day (UTC) with a recorded use. It is absent if no use is recorded. That does not prove that the account is unused, because versions before 1.4.0 record none. */
  last_day?: string
}

/** The query of `GET /v1/accounts`. */
export type AccountsQuery = {
  /** List only the accounts of this tenant. */
  tenant?: string
  /** List only the accounts of this user. This filter uses an index. */
  user?: string
  /** With `true`, list only the accounts that have no user. Together with `user`, list that user's accounts and the shared ones. This filter uses an index. */
  shared?: boolean
  /** List only the accounts that have this label, written as `name:value`. Repeat the parameter to demand several labels. This filter uses an index. */
  label?: Array<string>
  /** List only the accounts in this state. */
  state?: ("pending" | "active" | "needs_reauth" | "disconnected")
  /** List only the accounts of this integration, and of tenants' own integrations with its name. */
  integration?: string
  /** List only the accounts that are in `needs_reauth` for this reason. */
  reason?: string
  /** List only the accounts whose `tenant/id` contains this text. Case does not matter. */
  search?: string
  /** Like `search`, but also looks in the account's user, labels, facts and variables. It also finds an account by its holder's whole e-mail address or id, and by the whole id of an organisation. */
  find?: string
  /** List only the accounts that have this fact, written as `name:value`, such as `team_id:T024BE7LD`. The value must match exactly. This filter uses an index. */
  fact?: string
  /** List only the accounts that have this variable, written as `name:value`, such as `shop:acme`. The case of the value does not matter. This filter uses an index. */
  variable?: string
  /** List only the accounts whose holder has exactly this id at the provider. Ids of different providers can be equal, so also send `integration`. This filter uses an index. */
  holder_id?: string
  /** List only the accounts whose holder has this e-mail address, in any case. This filter uses an index. */
  email?: string
  /** List only the accounts that have an organisation with this id at the provider, in any case. This filter uses an index. */
  organisation_id?: string
  /** With `true`, list only the active accounts that callers cannot use, which have the field `unusable`. */
  unusable?: boolean
  /** With `true`, list only the accounts that have `credential_expires_at`, because their credential expires within 14 days. */
  expiring?: boolean
  /** List only the accounts in `needs_reauth` that were refused at this time or later. A page can then be empty although more pages follow. */
  refused_since?: string
  /** Like `refused_since`, with the integration and the start of the incident that has this id. The answer is 400 unless the incident is the latest of its integration. */
  incident?: string
  /** With `true`, list only the accounts that another system refreshes. */
  observed?: boolean
  /** The maximum number of entries on a page. */
  limit?: number
  /** The `next_cursor` of the previous page. Leave it out to get the first page. */
  cursor?: string
}

/** The result of replacing the admin key. */
export type AdminKeyOverlap = {
  /** When the previous admin key stops working. It is null if that key no longer works. */
  previous_expires_at: (string | null)
}

/** The step of an adoption. */
export type Adoption = {
  /** Send `true` when the other system has stopped refreshing. grantd then refreshes the account. */
  refresh?: boolean
  /** Send `true` if no other system has spent the account's refresh token, and none will. Without it, `refresh` gets 409 `conflict` for an account that has `source_may_refresh`. */
  source_stopped?: boolean
}

/** A risk in how the installation is set up. */
export type Advice = {
  /** The kind of risk, such as `backup_versions`. Later versions can add kinds. */
  check: string
  /** What the risk is, in one line. */
  text: string
  /** How to remove it. */
  do: string
}

/** A link with which an administrator approves your OAuth client for the scopes of a connect link. */
export type Approval = {
  /** The address that the person forwards. It cannot connect an account. */
  url: string
  /** When the address stops working. */
  expires_at: string
  /** Whether the provider has said that the person needs an approval. Otherwise they may just have declined. */
  required: boolean
  /** When an approval was reported, if that has happened since the person's last failed attempt. Anybody who has the address can forge such a report, and only the person's next attempt confirms it. */
  reported_at?: string
}

/** The entries of one person, or of one API key and the keys that it has minted. */
export type AuditCaller = {
  /** The id of the API key, or `person:` and the name of the person. */
  key: string
  /** The number of matching entries. */
  entries: number
  /** The time of the first entry. */
  first_at: string
  /** The time of the last entry. */
  last_at: string
  /** The caller's address in the last entry. */
  last_from: string
}

/** A record that a caller read an account's credential or changed something. */
export type AuditEntry = {
  at: string
  /** The method and the path, such as GET /v1/accounts/{tenant}/{account}/token. */
  request?: string
  tenant?: string
  account?: string
  /** The account's display name at that time, if it had one. */
  account_name?: string
  /** The account's user. If the entry is about a shared account or about none, it is the user whom the request or its API key named. */
  user?: string
  /** The id of another object that the request named or created, such as an integration. */
  id?: string
  /** The generation of the credential that was read. */
  generation?: number
  /** The number of accounts that were exported. It is absent from the entry for the start of an export. */
  accounts?: number
  /** The id of the API key, or `person:` and the name of a person in the dashboard. It is absent if a person connected an account. */
  key?: string
  /** The AI agent that the key is for. */
  agent?: string
  /** For a person in the dashboard, their id at the identity provider. */
  subject?: string
  /** The caller's IP address, or the name of the service that used the actor RPC. */
  from?: string
  request_id?: string
  node?: string
  /** The `version` of the key's value that was used. It is absent until the key's first rotation. */
  key_version?: number
  /** The narrow token that was taken, or to which the key of a proxied request is limited, such as `scope=read`. It is cut off after 512 bytes. */
  narrowing?: string
  /** The tool that an agent called, as its server names it. `(unknown)` stands for names that do not exist. */
  tool?: string
  /** The HTTP method with which an agent called an API. */
  method?: string
  /** What became of an agent's call: `succeeded`, `refused` by grantd, `failed`, or `unknown`. It is absent from other entries. */
  outcome?: string
  /** The number of equal calls that the entry stands for. The first call has an entry of its own, and repeats get one each minute. */
  calls?: number
  /** The number of entries that the node could not store. An entry with this field has no request. */
  lost?: number
}

/** A place at which a copy of the audit log has changed, or could not be read. */
export type AuditFault = {
  shard: number
  node: string
  /** The number of the record, or 0 for the end of the log. */
  record: number
  problem: string
  /** True if the copy could not be read, as when its node is down. It may be unchanged. */
  unread?: boolean
}

/** The disk space of the audit log on the node where it takes the most. Nodes measure it once a minute, and it is absent until the first of them has done so. */
export type AuditLogSize = {
  node: string
  /** The estimated size in the node's files. */
  bytes: number
  /** The sustained rate at which the log grows. It is absent in the log's first hours, and while the log is turned off. */
  bytes_per_day?: number
  /** The size that the log reaches at that rate, with the settings `audit.keep` and `audit.max_size`. */
  projected_bytes?: number
}

/** A page of the audit log. The log has one part for each shard, and one for the rest. */
export type AuditPage = {
  /** The entries, beginning with the newest. */
  entries: Array<AuditEntry>
  /** Send this as `cursor` to get older entries. It is empty on the last page. */
  next_cursor: string
  /** The callers of all matching entries, if you asked for them. Those with the most entries come first. */
  callers?: Array<AuditCaller>
  /** True if there were more than 1,000 callers, and the others are left out. */
  more_callers?: boolean
  /** The nodes from which the parts were read. */
  nodes: Array<string>
  /** The number of parts whose leader did not answer. Their newest entries may be missing. */
  parts_from_replica: number
  /** The number of parts that could not be read, or not completely in time. Unless it is 0, entries may be missing. */
  parts_unread: number
  /** The time from which the log is complete. It is absent unless entries of the period have been removed. */
  complete_since?: string
  /** False if the audit log is turned off on the node that answers. */
  recording: boolean
}

/** The result of verifying the audit log. */
export type AuditVerification = {
  /** The number of records that were checked, in all copies together. */
  records: number
  faults: Array<AuditFault>
}

/** The backups that the cluster makes by itself. Only operator keys get this, and only if a node reports a schedule. */
export type BackupSchedule = {
  /** The bucket or folder, as in the setting `backup.address`. */
  address: string
  /** The time between two backups. */
  every_seconds: number
  /** How many backups are kept. */
  keep: number
  /** When the last complete backup was made. It is null if no node knows of one. */
  last_at: (string | null)
}

/** Your logo and colour on grantd's pages for customers. */
export type Branding = {
  /** The https address of your logo. People's browsers load it from there. */
  logo_url?: string
  /** The colour of buttons, such as `#1f6f5c`. grantd chooses black or white for their text. */
  color?: string
}

/** A period in which calls to the provider's API failed with one status and one error code. Other calls may have succeeded meanwhile. */
export type CallFailure = {
  /** The HTTP status. It is grantd's own if the API did not answer. */
  status: number
  /** The error code, if the answer had one. It is grantd's own if the API did not answer. */
  code?: string
  /** The provider's id for the latest of these calls that had one. */
  request_id?: string
  /** The HTTP method of the latest call. It is absent if a version before 1.4.0 has recorded the period. */
  method?: string
  /** The name of the MCP tool, if the latest call was for one. It is the caller's text, cut to 128 bytes. */
  tool?: string
  /** grantd's own id for the latest call, which its caller got in the header `X-Request-Id`. */
  grantd_request_id?: string
  /** The number of calls that failed. */
  count: number
  /** When the first call failed. */
  first_at: string
  /** When the last call failed. */
  last_at: string
  /** When a call of the account next succeeded. The field is absent if none has. */
  ended_at?: string
}

/** Fields that override those of the provider's catalogue entry. null removes the catalogue's value. */
export type CatalogueOverrides = {
  /** The name of the provider, as people see it when they connect an account. */
  name?: string
  /** The URL of the provider's logo. People's browsers load the picture from there. No built-in entry has a logo. Default: grantd's pages draw a picture from the name. */
  logo_url?: (string | null)
  /** How an account is connected. With `consent`, a person consents at the provider, through OAuth. With `values`, a person enters values such as an API key, and every request to the API carries them. With `login`, grantd exchanges the entered values for a token at `token_url`, and does so again whenever the token expires. With `client`, a person enters an OAuth client of their own, and grantd gets tokens with the client credentials grant or `jwt_bearer_grant`. The inputs of such a client are named `client_id`, `client_secret`, `client_key`, `client_certificate` and `subject`. `client_key` is a private key in PEM, or the key file of Google or Box, which also names the client. With `installation`, the customer installs your app at the provider. Default: `consent`. */
  connect_by?: ("consent" | "values" | "installation" | "client" | "login" | null)
  /** The authorization endpoint, where a person gives their consent (RFC 6749 section 3.1). The URL may end with a fragment, such as `#/oauth/authorize`. */
  authorization_url?: (string | null)
  /** The token endpoint (RFC 6749 section 3.2). With `connect_by: login`, it is the URL at which grantd logs in. An entry needs either this field or `issuer`, unless it has `connect_by: values`. */
  token_url?: (string | null)
  /** The revocation endpoint (RFC 7009). With `connect_by: login`, it is the URL at which grantd logs out. The URL can contain `{client_id}` and `{token}`. */
  revocation_url?: (string | null)
  /** The introspection endpoint (RFC 7662), at which grantd can ask whether a token is still valid. */
  introspection_url?: (string | null)
  /** The issuer identifier of the authorization server, exactly as the server writes it. grantd compares it with the issuer of ID tokens and callbacks. If the entry has no `token_url`, grantd reads the server's metadata (RFC 8414 or OpenID Connect Discovery) to find the endpoints that the entry leaves out. */
  issuer?: (string | null)
  /** The endpoint for pushed authorization requests (RFC 9126). If it is set, grantd sends the parameters of an authorization request there, and the browser carries only a reference to them. */
  pushed_authorization_request_url?: (string | null)
  /** The device authorization endpoint (RFC 8628), with which a person can connect an account by typing a code. */
  device_authorization_url?: (string | null)
  /** The endpoint that says whose token it is (OpenID Connect Core section 5.3). `userinfo_subject_field` says where its answer has the person's id. */
  userinfo_url?: (string | null)
  /** The URL of the authorization server's public keys. */
  jwks_url?: (string | null)
  /** The endpoint for dynamic client registration (RFC 7591). */
  registration_url?: (string | null)
  /** The token endpoint for OAuth clients that authenticate with a certificate, if the provider has a separate one (RFC 8705 section 5). Default: The value of `token_url`. */
  mtls_token_url?: (string | null)
  /** The certificates of private authorities in PEM, which grantd trusts beside the system's. They apply only to the requests of this integration, or of the integrations that use this entry. */
  ca_certificates?: (string | null)
  /** The variables that the entry's URLs contain in braces, each with its default value. If the default is empty, the integration, the connect link or the account must supply a value. By default, only the integration may set a variable that stands for a whole host. A default can contain other variables in braces. If an integration or an extending entry sets this field, its variables are merged with the inherited ones. A variable that stands for a whole host, as in `https://{host}/api`, accepts a value with a path, such as `acme.example/store`. No path is accepted if the variable is listed in `url_variable_patterns` or `variable_values`. */
  url_variables?: (Record<string, string> | null)
  /** For each variable, a regular expression (RE2) that its whole value must match. You can also give a pattern for a fact of the account. That is required if `api_base_url` begins with the fact, as in `{instance_url}/api`. Default: A value can be any host name, or a part of one. */
  url_variable_patterns?: (Record<string, string> | null)
  /** For each variable, the label that a person sees when they are asked for its value. */
  url_variable_titles?: (Record<string, string> | null)
  /** The addresses at which the provider's own pages name a variable's value, such as `admin.example.com/store/{shop}`. Write each as a host without `https://`, which the beginning of a path can follow. A person can paste such an address for a variable in a host. An address without a variable names no customer, and is refused. Default: A person can enter the value, or paste an address at one of the hosts in the entry's URLs. */
  console_addresses?: (Array<string> | null)
  /** The variables whose values the provider shows with underscores, where its host names have hyphens. grantd takes `1234567_SB1` for `1234567-sb1`. */
  hyphenated_variables?: (Array<string> | null)
  /** For each variable that has a fixed set of values, a table of those values. A key of the table is what a person enters or the callback contains, such as `eu`. Its value is what goes into the URL. */
  variable_values?: (Record<string, Record<string, string>> | null)
  /** The variables that the provider's callback sets, each with the name of the parameter that holds its value, or an address at the provider that contains the value. Anyone can forge a callback, so each of these variables must be limited by `url_variable_patterns` or `variable_values`. */
  callback_variables?: (Record<string, string> | null)
  /** For a variable that follows from an address among the account's facts, a table from the domain of that address to the variable's value, as in `dc: {api.example.eu: eu}`. grantd uses it when tokens are imported with the fact, and neither the import nor the account has the variable. */
  fact_domains?: (Record<string, Record<string, string>> | null)
  /** The URL at which the provider's API begins. The proxy appends the path of your request to it. The URL can contain facts of the account in braces. If it begins with a fact, such as `{instance_url}`, `url_variable_patterns` must limit that fact to the provider's hosts. */
  api_base_url?: (string | null)
  /** Further base URLs of the API. To reach one of them through the proxy, write the whole URL in place of the path, or send the base URL in the header `Grantd-Base-Url`. */
  api_base_urls?: (Array<string> | null)
  /** The URL below which git reaches the provider's repositories. The proxy sends the access token there as the password of the user that `git_users` names. */
  git_url?: (string | null)
  /** For each git host that takes a token only from a certain user, the name of that user, as in `bitbucket.org: x-token-auth`. Default: The user that a built-in entry names for the host, or else `oauth2`. */
  git_users?: (Record<string, string> | null)
  /** Where a request to the API carries the credential. `X-Api-Key: {token}` is a header, `?api_key={token}` is a query parameter, and `$.key={token}` is a member of the JSON body. If the API needs several of these, write a list, or one text with each of them on a line of its own. Instead of `{token}`, you can write the name of an input in braces. A header whose value has no placeholder is only a default, which your request can replace. If you write a colon or `{token}` after the word `Basic`, as in `Authorization: Basic {username}:{password}`, grantd fills in the values and then encodes everything after that word in Base64. Write `none` for an API that takes no credential. The entry then has `connect_by: values` and no `inputs`, and its accounts are imported without `credentials`. Default: The header `Authorization`. */
  api_credential?: (string | null)
  /** Headers that identify your application to the API, such as `Client-Id: "{client_id}"`. A value can contain `{client_id}`, `{client_secret}` and variables. A header is left out if one of these has no value, or if the caller or `api_credential` sets it. Callers can read all headers except those with `{client_secret}`, which grantd sends only to the registered domain of `token_url`, and never with values that customers enter. */
  api_headers?: (Record<string, string> | null)
  /** How grantd signs requests, for an API that expects a signature in place of the credential itself. It is an alternative to `api_credential`. */
  request_signature?: ({
    /** The kind of signature. `aws4` is AWS Signature Version 4, made with the credentials of a role or with an access key that a person enters. `oauth1` is OAuth 1.0 (RFC 5849) with HMAC-SHA256, and needs the inputs `consumer_key`, `consumer_secret`, `access_token` and `access_token_secret`. */
    scheme: ("aws4" | "oauth1")
    /** The name of the input with the secret key, for `aws4` with an entered access key. */
    key_input?: string
    /** The name of the input with the id of the access key, for `aws4` with an entered access key. */
    key_id_input?: string
    /** The name of the service that `aws4` puts into each signature, such as `s3`. AWS calls it the signing name. Set it if the entry has an `api_base_url`. Default: grantd derives the service and the region from the AWS host that the caller of the proxy names. */
    service?: string
    /** The region that goes with `service`. It can contain variables in braces. Default: `us-east-1`, also if the variables are empty. */
    region?: string
    /** The realm of an `oauth1` signature. It can contain variables in braces. */
    realm?: string
    /** How the realm is spelt. With `upper_snake`, the realm `12-sb1` is sent as `12_SB1`. Default: The realm is sent unchanged. */
    realm_case?: "upper_snake"
    /** The signing names of AWS services whose host has a different name. For example, `email: ses` says that requests to `email.eu-west-1.amazonaws.com` are signed with the name `ses`. grantd knows the names that AWS has published, so you need this only for a new service. */
    services?: Record<string, string>
  } | null)
  /** A short-lived JWT that grantd signs with a key that a person enters, for an API that never receives the key itself. Requests carry the JWT where `api_credential` has `{token}`, or else as a bearer token. */
  request_jwt?: ({
    /** The name of the input with the key that signs the JWT. */
    key_input: string
    /** The signature algorithm. Those that begin with `HS` use a shared secret. The others use a private key in PEM that is not encrypted. */
    algorithm: ("HS256" | "HS384" | "HS512" | "RS256" | "RS384" | "RS512" | "PS256" | "ES256" | "ES384" | "ES512" | "EdDSA")
    /** A regular expression (RE2) whose one group finds the key in the entered text, such as `[^:]+:(.+)` for an id and a key that are joined by a colon. Default: The whole text is the key. */
    key_pattern?: string
    /** How the shared secret is encoded. Default: The secret is used as it is written. */
    key_encoding?: ("hex" | "base64")
    /** Members of the header of the JWT besides `alg` and `typ`, such as `kid`. Values are like those of `claims`. */
    header?: Record<string, string>
    /** The claims of the JWT besides `iat` and `exp`, which grantd sets. A value can contain, in braces, the names of inputs and variables. `{public_key_sha256}` is the SHA-256 hash of the public key, in Base64. */
    claims?: Record<string, string>
    /** The names of inputs and variables. grantd converts their values to upper case before it puts them into `header` or `claims`. */
    upper_case?: Array<string>
    /** The time from `iat` to `exp` of the JWT, in seconds. grantd signs a new JWT after half of that time. Default: 300. */
    lifetime_seconds?: number
  } | null)
  /** A query parameter that requests to the API carry beside an OAuth access token: the HMAC-SHA256 of the token under the client secret, in hexadecimal. An integration without a client secret sends none. */
  token_proof?: ({
    /** The name of the query parameter that carries the proof, such as `appsecret_proof`. */
    parameter: string
    /** The name of the parameter in which a caller of the proxy can send a token of its own, such as `access_token`. grantd adds no proof to a request that has another token there. */
    token_parameter?: string
    /** Whether grantd sends the proof only after the API has refused a request with an error that names `parameter`. Set it if the proof is optional for some clients, and the API refuses a wrong one. */
    on_demand?: boolean
  } | null)
  /** The values that a person enters to connect an account, in the order in which the form shows them. */
  inputs?: (Array<Input> | null)
  /** The provider's page that explains where to find these values. The form links to it. */
  inputs_url?: (string | null)
  /** One line that tells a person where to find these values, such as `Settings > API keys`. */
  inputs_help?: (string | null)
  /** Where the answer to `facts_request` says when the customer's API key expires. It is a path in the body, or the name of a header. */
  credential_expires_field?: (string | null)
  /** Where the answer to `facts_request` lists all scopes of the customer's API key. It is the name of a header, or a path in the body. If the path meets a list, it continues in every element: `access_scopes.handle` finds the `handle` of each element of `access_scopes`. grantd uses the list to find scopes that the key lacks. */
  credential_scopes_field?: (string | null)
  /** For each scope, a path below `api_base_url` that needs this scope. If the provider does not list a key's scopes, grantd sends a `GET` to the path. An answer of 401 or 403 means that the key lacks the scope. */
  scope_requests?: (Record<string, string> | null)
  /** The names of the cookies in which the answer to a login sets the session, for an API that gives no token in the body. The first cookie is the session itself. The others are sent back if the answer sets them, such as the cookie of a load balancer. The account's token is then the value of the header `Cookie`. */
  session_cookies?: (Array<string> | null)
  /** How many times an hour grantd may log in for one account. Default: There is no limit. */
  logins_per_hour?: (number | null)
  /** How long the token of a login stays valid without being used. grantd cannot see every use of a token, so it assumes that the token expires this long after the login. If the token is known to expire sooner, the earlier time applies. */
  access_token_idle_seconds?: (number | null)
  /** How the provider's client credentials grant (RFC 6749 section 4.4) differs from the standard. */
  client_credentials_grant?: ({
    /** The grant type that grantd sends. Default: `client_credentials`. */
    grant_type?: string
    /** Further parameters, which take precedence over `token_params`. A value can contain variables in braces. If one of those is empty, grantd sends none of these parameters. */
    params?: Record<string, string>
    /** Whether the client must sign an assertion for this grant (`private_key_jwt`), whatever `token_auth_method` says. Default: `false`. A client that has a private key, but no secret and no certificate, signs anyway. */
    signed?: boolean
    /** The algorithms that the provider accepts for the assertion. If the key's own is not among them, grantd uses the first that the key can do. Default: The key's own algorithm, which is `RS256` for an RSA key in PEM. */
    algorithms?: Array<("RS256" | "RS384" | "RS512" | "PS256" | "PS384" | "PS512" | "ES256" | "ES384" | "ES512" | "EdDSA")>
    /** The name of the key that signs the assertion (`kid`). It can contain variables in braces. Default: The name in the key's file, or else the key's thumbprint. */
    key_id?: string
    /** Where the request has the scopes: in the `parameter` named `scope`, in the assertion's `claim` of that name, which needs `signed`, or `nowhere` if the provider refuses a request that names any. Default: `parameter`. */
    scopes_in?: ("claim" | "parameter" | "nowhere")
    /** The text between the scopes in the claim. Default: A space. */
    claim_separator?: string
    /** The scopes to request for an account that has none. */
    default_scopes?: Array<string>
  } | null)
  /** How the provider wants the JWT bearer grant (RFC 7523 section 2.1). With `connect_by: client`, this field makes grantd use that grant, with the customer's `client_key`. */
  jwt_bearer_grant?: ({
    /** The audience of the assertion. It can contain variables in braces, `{client_id}`, and `{token_host}` for the host of `token_url`. `assertion_audience` takes precedence. Default: The value of `token_url`. */
    audience?: string
    /** The audiences for certain hosts of `token_url`, in place of `audience`. A `*` in a host stands for any text, and the longest host that matches counts. */
    audiences?: Record<string, string>
    /** Further claims. A value can contain variables in braces, `{client_id}`, and `{subject}` for the account's subject. A claim is left out if one of those is empty, so `sub: "{subject}"` sends no `sub` for an account without a subject. The account's own `claims` take precedence. */
    claims?: Record<string, string>
    /** The name of the signing key (`kid`). It can contain variables in braces. Default: The name in the key's file, or else the key's thumbprint. */
    key_id?: string
    /** For how many seconds the assertion is valid. Default: 120. */
    lifetime_seconds?: number
    /** Whether the request also authenticates the OAuth client, as `token_auth_method` says. Default: `false`. Without the field `jwt_bearer_grant`, the client is authenticated if it has a secret or a `token_auth_method`. */
    authenticates_client?: boolean
    /** Where the request has the scopes: in the `claim` or the `parameter` named `scope`, or `nowhere`. Default: In both the claim and the parameter. */
    scopes_in?: ("claim" | "parameter" | "nowhere")
    /** Whether `revocation_url` is not for the tokens of this grant. A disconnect then leaves them to expire. Default: `false`. */
    no_revocation?: boolean
    /** The scopes to request for an account that has none. */
    default_scopes?: Array<string>
  } | null)
  /** The page on which a customer installs your app. Its query can contain `{client_id}`, `{redirect_uri}` and `{scope}`. */
  installation_url?: (string | null)
  /** An API call that lists the installations of the person who has just installed the app. Anyone can forge a callback, so grantd accepts an installation only if it is in this list, and if the person also passes `marketplace_administrator`. You can leave both out only if the installation's id is part of `token_url`. */
  installation_check?: ({
    /** The URL to call. It can contain `{page}`, which grantd replaces by the page numbers, starting at 1. */
    url: string
    /** The path of the list of installations in the answer. Default: The answer itself is the list. */
    list_path?: string
    /** Identifies the installation in the list. It maps a path in an element to the name of a variable. With `{id: installation}`, grantd looks for the element whose member `id` equals the account's variable `installation`. */
    match: Record<string, string>
    /** The name of each fact to store, with its path in that element. The fact `name` becomes the account's name. */
    fields?: Record<string, string>
    /** The permission that your app needs for the call. If the provider answers with the status 403, the link fails with `app_lacks_permission` and names it. */
    permission?: string
  } | null)
  /** How the app authenticates when it fetches a token for an installation. With `signed_jwt`, it sends a JWT that it signs with the integration's `client_key`, and no parameters other than `refresh_params`. Default: The app authenticates as `token_auth_method` says. */
  refresh_auth?: ("signed_jwt" | null)
  /** How long the API may refuse a token that has only just been issued. grantd waits for this time before it hands out a newly fetched token. Default: grantd does not wait. */
  token_settles_seconds?: (number | null)
  /** The page on which an administrator approves your OAuth client. Its query can contain `{client_id}`, `{redirect_uri}` and `{scope}`, and grantd adds `state`. Default: grantd offers no approval links. */
  approval_url?: (string | null)
  /** Values of variables that `approval_url` does not accept, each with the value that takes its place there. An empty replacement means that such accounts have no administrator, and get no approval link. */
  approval_variable_values?: (Record<string, Record<string, string>> | null)
  /** The parameters with which the administrator's browser returns after an approval. Their values are compared without regard to case. An answer that has `error` is never an approval. */
  approval_success_params?: (Record<string, string> | null)
  /** The error codes with which the provider says that only an administrator can allow the request. A code is compared with `error`, and with the number at the start of `error_description`, as in `AADSTS90094: …`. */
  approval_required_errors?: (Array<string> | null)
  /** The error codes that an approval may fix, but that do not prove that it is needed. They are compared in the same way. A refusal such as `access_denied` counts as one without being listed. */
  approval_possible_errors?: (Array<string> | null)
  /** How the provider starts an install at the integration's own callback address. With `redirect`, a request without a code is sent on to the provider's consent at once, with a state. With `code`, grantd exchanges a code that comes without a state. Default: An install cannot start at the provider. */
  marketplace_starts?: (Array<("redirect" | "code")> | null)
  /** How the provider signs the requests of an install. With `query_hmac_sha256`, the parameter `hmac` is the hexadecimal HMAC-SHA256 of the other parameters, sorted by name, under the client secret. The parameter `timestamp` must be within 90 seconds of the node's clock. Default: The requests are not signed. */
  marketplace_signature?: ("query_hmac_sha256" | null)
  /** The name of each variable that a signed request supplies, with its parameter. The value can be the whole host name. */
  marketplace_variables?: (Record<string, string> | null)
  /** The parameter with the provider's page to which the browser must go back. A request without a code goes there with a state, in place of `authorization_url`. After a claim, that page is the `return_url`. */
  marketplace_return_parameter?: (string | null)
  /** A regular expression that the whole origin of that page must match. */
  marketplace_return_origins?: (string | null)
  /** How grantd finds out whether a person administers the account on which the app is installed. One of these checks must pass, both for a link and for an install that starts at the provider. An entry with `installation_check` connects no account without this field. */
  marketplace_administrator?: (Array<{
    /** The path of a `GET` request with the person's token, below `api_base_url`. It can contain facts of `installation_check` in braces. Default: grantd sends no request. The paths of `match` then begin with `access_token.` for a claim of the person's token, or with `installation.` for the element that `installation_check` has found. If all those paths have values, grantd tries no later check. */
    path?: string
    /** The path of a list in the answer. One of its elements must match. Default: The answer itself must match. */
    list_path?: string
    /** The value that the answer must have at each path, or that a list there must contain. A value can be such a fact in braces, and `|` separates alternatives. */
    match: Record<string, string>
    /** The permission that your app needs for the request. If the provider answers with the status 403, or leaves the paths of `match` empty in all elements of the list, the link fails with `app_lacks_permission` and names it. Default: The status 403 means that the person is no administrator. */
    permission?: string
  }> | null)
  /** Whether grantd revokes the grant of an install that nobody has claimed. Set it only if a revocation does not uninstall the app. Default: grantd only destroys the tokens. */
  marketplace_revokes_unclaimed?: (boolean | null)
  /** How long an install can be claimed. Default: One day. */
  marketplace_claim_seconds?: (number | null)
  /** How the OAuth client authenticates at the token endpoint. The values are those of RFC 7591 section 2, apart from `aws4_hmac_sha256`, which signs the request with AWS Signature Version 4. With `connect_by: login`, only that value has an effect. Any other login carries just `token_params` and `token_headers`. Default: `client_secret_basic` if the integration has a client secret, `private_key_jwt` if it has only a private key, and otherwise `none`. If the metadata of `issuer` offer only `client_secret_post`, grantd uses that. */
  token_auth_method?: ("client_secret_basic" | "client_secret_post" | "client_secret_jwt" | "private_key_jwt" | "tls_client_auth" | "self_signed_tls_client_auth" | "none" | "aws4_hmac_sha256" | null)
  /** Whether the provider requires mutual TLS in addition to `token_auth_method`. grantd then presents the integration's client certificate even with `private_key_jwt`, and uses the provider's separate endpoints for mutual TLS, such as `mtls_token_url`. */
  mutual_tls?: (boolean | null)
  /** The header that carries the client secret, for a provider that supports none of the methods of `token_auth_method`. An example is `Authorization: Basic {client_secret}:`. grantd then sends nothing else to identify the OAuth client. */
  client_credential?: (string | null)
  /** The audience (`aud`) of the JWTs that the OAuth client signs (RFC 7523 section 3). Default: grantd tries three values in turn until the server accepts one: `issuer`, the URL to which it sends the request, and `token_url`. */
  assertion_audience?: (string | null)
  /** The issuer (`iss`) of the JWTs that the OAuth client signs. The value `{redirect_host}` stands for the host of the integration's redirect URI. Default: The client id. */
  assertion_issuer?: (string | null)
  /** Whether the provider names its issuer in every callback (RFC 9207). If this is `true`, grantd refuses a callback that does not. Default: `false`. */
  authorization_response_iss?: (boolean | null)
  /** Whether the provider binds tokens to a key of the OAuth client (DPoP, RFC 9449). grantd requests such tokens only if the value is `required`, because every request that uses one must be signed. Default: Tokens are not bound to a key. */
  dpop?: ("required" | "supported" | null)
  /** Whether the provider supports PKCE (RFC 7636). grantd uses PKCE unless the value is `unsupported`. Use that value for a provider that refuses the parameters of PKCE. Default: grantd uses PKCE, because a server that does not know the parameters must ignore them. */
  pkce?: ("required" | "supported" | "unsupported" | null)
  /** Whether the provider refuses PKCE from an OAuth client that has a secret. Default: `false`. */
  pkce_only_without_secret?: (boolean | null)
  /** The character between scopes, in requests and in answers. Default: A space. */
  scope_separator?: (string | null)
  /** The scopes that grantd requests if neither the integration nor the connect link names any. */
  default_scopes?: (Array<string> | null)
  /** The scopes without which the provider issues no refresh token, such as `offline_access`. grantd adds them to the other scopes of a consent. If there are no others, see `keeps_default_scopes`. */
  scopes_for_refresh?: (Array<string> | null)
  /** Whether a consent for `scopes_for_refresh` alone grants everything that a consent without scopes would. If this is `true`, grantd requests those scopes even if there are no others. Otherwise it requests none, so that the provider applies its defaults, and warns you when you save an integration without scopes. Default: `false`. */
  keeps_default_scopes?: (boolean | null)
  /** The scopes without which the provider does not say who has consented, such as `openid`. grantd adds them to the other scopes of a consent, so that it can refuse another person at a reconnect. Name only scopes that every client may ask for. A link fails with `scopes_not_granted` if the person grants nothing but the added scopes. */
  scopes_for_identity?: (Array<string> | null)
  /** The prefixes of scopes that the provider refuses to combine with others. grantd does not add `scopes_for_identity` to a consent that has such a scope. */
  exclusive_scopes?: (Array<string> | null)
  /** The scopes that the provider no longer accepts. Links and refreshes leave them out, even if the integration or the account has them. */
  retired_scopes?: (Array<string> | null)
  /** The name of the parameter that carries the scopes in an authorization request, such as `user_scope`. Default: `scope`. */
  scope_parameter?: (string | null)
  /** A further character that separates scopes in the provider's answers, besides a space and `scope_separator`. */
  answer_scope_separator?: (string | null)
  /** The scopes that the provider grants under a different name than the one that was requested. Each key is the name in requests, and its value is the name in answers. A `*` stands for the same text in the key and in its value. For example, `read_*: write_*` says that a request for `read_orders` can be granted as `write_orders`. */
  scopes_returned_as?: (Record<string, string> | null)
  /** The scopes that the provider grants without ever listing them in its answers, such as `offline_access`. grantd does not report them as missing. */
  scopes_not_returned?: (Array<string> | null)
  /** Whether the provider keeps the scopes of a person's first consent when they consent again, without saying so in its answer. grantd then lists a further scope as granted only if the token or its introspection has it. Default: `false`. */
  keeps_first_scopes?: (boolean | null)
  /** The resource indicators (RFC 8707) that grantd sends with every authorization request and token request. If `narrow_by` has `resource`, a token request names only one of them. */
  resources?: (Array<string> | null)
  /** How the parameters of a token request are encoded in its body. Default: `form`. */
  token_body_format?: ("form" | "json" | null)
  /** Parameters that grantd adds to every authorization request, such as `access_type: offline`. They cannot replace the parameters that the protocol sets. If an OpenID Connect server without a built-in entry withholds the refresh token for `offline_access`, a link asks again with `prompt: consent`, except at Microsoft. Any `prompt` here, even an empty one, turns that off. */
  authorization_params?: (Record<string, string> | null)
  /** Parameters that grantd adds to every token request. With `connect_by: client` or `connect_by: login`, a value can name inputs in braces. Only a login can have the parameters that OAuth itself sets, such as `grant_type`, `scope` and `assertion`. In a login with a JSON body, dots in a name create nested objects. */
  token_params?: (Record<string, string> | null)
  /** The name of the parameter that carries the client id in an authorization request. Default: The value of `client_id_parameter`. */
  authorization_client_id_parameter?: (string | null)
  /** The value of `response_type` in an authorization request, for a provider that has its own name for the authorization code flow. Default: `code`. */
  response_type?: (string | null)
  /** The name of the parameter that carries the client id, in all requests. Default: `client_id`. */
  client_id_parameter?: (string | null)
  /** The name of the parameter that carries the client secret. Default: `client_secret`. */
  client_secret_parameter?: (string | null)
  /** The name of the parameter that carries the grant type in a token request. Default: `grant_type`. */
  grant_type_parameter?: (string | null)
  /** The name of the parameter that carries the authorization code in the code exchange. Default: `code`. */
  code_parameter?: (string | null)
  /** The name of the parameter in which the provider's callback delivers the authorization code. Default: `code`. */
  callback_code_parameter?: (string | null)
  /** The name under which you have registered the redirect URI, for a provider that expects this name in the parameter `redirect_uri`. eBay calls it the RuName. Default: grantd sends the redirect URI itself. */
  redirect_uri_name?: (string | null)
  /** The grant type that grantd sends in the code exchange. Default: `authorization_code`. */
  exchange_grant_type?: (string | null)
  /** Parameters that grantd adds only to the code exchange. They take precedence over `token_params`. */
  exchange_params?: (Record<string, string> | null)
  /** The parameters of the provider's callback that grantd repeats in the code exchange, such as `context`. One that the callback lacks is left out. `token_params` and `exchange_params` take precedence. */
  exchange_callback_params?: (Array<string> | null)
  /** The HTTP method of token requests. With `GET`, all parameters are in the URL, including secrets. Default: `POST`. */
  token_request_method?: ("POST" | "GET" | null)
  /** Headers that grantd adds to token requests, to revocations and to `facts_request`. With `connect_by: client` or `connect_by: login`, a value can name inputs in braces. A header that names an input is left out of revocations and of `facts_request`. */
  token_headers?: (Record<string, string> | null)
  /** Parameters that grantd adds to every refresh request. They take precedence over `token_params`. For a provider that wants the integration's redirect URI in a refresh, write `redirect_uri: "{redirect_uri}"`. With `{optional_redirect_uri}` instead, grantd repeats a refused refresh without the parameter. */
  refresh_params?: (Record<string, string> | null)
  /** What happens to a refresh token when it is used. With `rotating`, the provider returns a new refresh token and the used one stops working. With `static`, the refresh token stays valid. With `none`, the provider issues no refresh tokens. Default: grantd assumes `rotating`, because a used refresh token that is sent again can cost the grant. */
  refresh_rotation?: ("rotating" | "static" | "none" | null)
  /** How long the provider still accepts a refresh token after it has been used. If the answer to a refresh is lost, grantd can safely send the same refresh token again within this time. Default: 0. */
  refresh_reuse_grace_seconds?: (number | null)
  /** What stops working if a used refresh token is sent again after the grace period. With `token`, the provider only refuses that token. With `grant`, it revokes all tokens of the same authorization. With `person`, it revokes every authorization that the person has given to your OAuth client. Default: `grant`. */
  refresh_reuse_ends?: ("token" | "grant" | "person" | null)
  /** Whether the previous access token stops working when grantd gets a new one. Answers with a token then have `replaces_at`, and `min_ttl` counts to that time. Default: `false`. */
  refresh_ends_access_token?: (boolean | null)
  /** How long before an access token expires the provider begins to accept a refresh. grantd schedules no refresh before that, and returns the current token even if it does not last for `min_ttl`. If the provider demands a minimum age instead, subtract that age from the token's lifetime. Default: The provider accepts a refresh at any time. */
  refresh_window_seconds?: (number | null)
  /** How long an account must go unused before it rests. grantd refreshes a resting account only about once a day, and its next caller waits for one refresh. This is the operator's choice, so no built-in entry sets it. Default: The node's setting `refresh.rest_after`. */
  rest_after_seconds?: (number | null)
  /** The URL to which grantd sends refresh requests. Default: The value of `token_url`. */
  refresh_url?: (string | null)
  /** The HTTP method of refresh requests. Default: The value of `token_request_method`. */
  refresh_request_method?: ("POST" | "GET" | null)
  /** The grant type that grantd sends in a refresh request. Default: `refresh_token`. */
  refresh_grant_type?: (string | null)
  /** The grant type that exchanges a refresh token for a new one, for a provider at which an ordinary refresh does not extend the grant. A refresh uses it, together with the integration's redirect URI, if the refresh token expires within ten days or at an unknown time. If the provider refuses that, grantd sends an ordinary refresh. */
  refresh_exchange_grant_type?: (string | null)
  /** Which scopes each refresh request lists: those that the account was `granted`, or those that were `requested` for it. If grantd does not know them, as after an import, it lists those of the integration. At Microsoft Entra ID it lists none in that case, because Entra revokes the grant if a refresh asks for a scope that the person never approved. Default: `granted` at Microsoft Entra ID. Elsewhere, a refresh request lists no scopes. */
  refresh_scope?: ("granted" | "requested" | null)
  /** The name of the parameter that carries the refresh token. Default: `refresh_token`. */
  refresh_token_parameter?: (string | null)
  /** Whether the provider issues no refresh tokens and expects the current access token in a refresh request instead. An access token that you import is then refreshed too. An expired token cannot be refreshed, so grantd refreshes long before the expiry. Default: `false`. */
  refresh_with_access_token?: (boolean | null)
  /** How grantd asks for a narrow token. With `scope`, it lists fewer scopes (RFC 6749 section 6). With `resource`, it names one of `resources` (RFC 8707), and the default token is for the first of them. You can combine these two. With `scope_prefix`, each scope begins with its resource, as at Microsoft, and the default token is for the resource of the first scope. With `permissions`, it names the permissions and repositories of an installation, as at GitHub. Set this field only if such a request leaves the grant and its other access tokens as they are. Some servers narrow the new refresh token too, and the other scopes are then lost. Default: grantd refuses requests for narrow tokens. */
  narrow_by?: (Array<("scope" | "resource" | "scope_prefix" | "permissions")> | null)
  /** With `narrow_by: [scope_prefix]`, the resource of the scopes that have no prefix. */
  unprefixed_resource?: (string | null)
  /** For each resource whose API is not at the resource's own URL, the URL at which its API begins. The proxy uses it to choose the token for a request. */
  resource_urls?: (Record<string, string> | null)
  /** The resources whose APIs accept each other's tokens, such as Power BI and Fabric. */
  equivalent_resources?: (Array<string> | null)
  /** The provider's domains below which each customer has a resource of their own, such as `sharepoint.com`. If an account has a scope of such a resource, that resource is an address of the account's API. */
  resource_domains?: (Array<string> | null)
  /** The scopes that the provider adds to every token. grantd hands out a narrow token that has them although they were not asked for. The same goes for `scopes_for_refresh`. */
  implicit_scopes?: (Array<string> | null)
  /** How long an access token is valid. grantd uses this value only if the token answer states no lifetime. Default: The setting `refresh.assumed_lifetime`. */
  access_token_lifetime_seconds?: (number | null)
  /** Whether access tokens expire. Set it to `false` for a provider whose access tokens never expire although refresh tokens come with them. grantd then does not refresh them ahead of time. Default: `true`. */
  access_token_expires?: (boolean | null)
  /** How long a refresh token is valid. The time counts from when the refresh token was issued, unless `refresh_token_lifetime_fixed` is set. */
  refresh_token_lifetime_seconds?: (number | null)
  /** Whether the lifetime of refresh tokens counts from the person's consent. If this is `true`, a refresh does not extend the grant, and the person must connect again when it expires. Default: `false`. */
  refresh_token_lifetime_fixed?: (boolean | null)
  /** How long a refresh token stays valid without being used. grantd refreshes an account early enough to keep its refresh token from expiring in this way. */
  refresh_token_idle_seconds?: (number | null)
  /** Whether a customer, or whoever runs the server, can shorten the time for which an unused refresh token stays valid. An account then rests only if the provider's answers state when its refresh token expires, and the entry assumes no lifetime of its own. An integration or an extending entry turns this field off by setting `refresh_token_idle_seconds`. Default: `false`. */
  refresh_token_idle_varies?: (boolean | null)
  /** How the provider issues a grant for a token that your application [hands over](../connect/exchange.md), such as the session token of an embedded app. The request also has `token_params`. Default: grantd exchanges only authorization codes. */
  subject_token_grant?: ({
    /** The grant type. Default: `urn:ietf:params:oauth:grant-type:token-exchange` (RFC 8693). */
    grant_type?: string
    /** The parameter that carries the token. Default: `subject_token`. */
    token_parameter?: string
    /** Further parameters, such as `subject_token_type`. */
    params?: Record<string, string>
    /** Whether the request lists the scopes. */
    sends_scopes?: boolean
    /** How grantd verifies the token first. With `HS256`, it must be a JWT that is signed with the client secret, has the client id as its audience, and has not expired. Default: Only the provider verifies the token. */
    signature?: "HS256"
    /** The claims of a verified token that name the account at the provider. Each value has one variable in braces, as in `dest: "https://{shop}.example.com"`. An account refuses a token with another value of that variable. */
    claims?: Record<string, string>
  } | null)
  /** The URL at which grantd exchanges a short-lived token for a long-lived one, directly after the code exchange. The field needs `extension_grant_type`. */
  extension_url?: (string | null)
  /** The grant type that grantd sends to `extension_url`. In all other respects, that request looks like a refresh request. */
  extension_grant_type?: (string | null)
  /** Some providers exchange a non-expiring access token for an expiring one by RFC 8693. This field is the URN that identifies the non-expiring kind of token in that exchange. grantd exchanges such a token when you import it. */
  endless_token_type?: (string | null)
  /** The URL at which the provider exchanges a non-expiring token for an expiring one, if it does not follow RFC 8693. The field needs `endless_token_parameter`. */
  endless_token_url?: (string | null)
  /** The name of the parameter that carries the non-expiring token in a request to `endless_token_url`. */
  endless_token_parameter?: (string | null)
  /** The path of the object that holds the tokens, for a provider that nests them in its answer. Default: The tokens are at the top of the answer. */
  token_path?: (string | null)
  /** The path of the access token. Default: `access_token`. */
  access_token_field?: (string | null)
  /** The path of the refresh token. Default: `refresh_token`. */
  refresh_token_field?: (string | null)
  /** The path of the access token's lifetime, or of the time at which it expires. Default: `expires_in`. */
  expires_in_field?: (string | null)
  /** The path of the refresh token's lifetime, or of the time at which it expires. If both tokens expire together, name the path of the access token's lifetime. grantd then refreshes long before the expiry. Default: grantd tries the usual names, such as `refresh_token_expires_in`. */
  refresh_expires_in_field?: (string | null)
  /** The path of the granted scopes. Default: `scope`. */
  scope_field?: (string | null)
  /** The path of the token type. Default: `token_type`. */
  token_type_field?: (string | null)
  /** How to read the value at `expires_in_field`. With `seconds` or `milliseconds`, it is a lifetime. With `timestamp` or `timestamp_ms`, it is the time of expiry in seconds or milliseconds since 1970. With `datetime`, it is the time of expiry as a date and time, as in RFC 3339. Default: `seconds`. */
  expires_in_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms" | "datetime" | null)
  /** How to read the value at `refresh_expires_in_field`. The values mean the same as for `expires_in_unit`. Default: The value of `expires_in_unit`. */
  refresh_expires_in_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms" | "datetime" | null)
  /** Whether the provider's token answers state the access token's lifetime. If they do not, set `access_token_lifetime_seconds`. */
  expires_in_returned?: (boolean | null)
  /** Whether the provider's ID tokens repeat the nonce of the authorization request, as OpenID Connect requires. If this is `false`, grantd sends no nonce. Default: `true`. */
  nonce_returned?: (boolean | null)
  /** Where grantd finds the permanent id of the person or company that holds the credential. With OAuth, this is a path in the token answer. With a customer's API key, it is a path in the answer to `facts_request`. With a login, grantd looks first in the answer to the login, and then in the answer to `facts_request`. grantd uses the id to notice that a different person is reconnecting an account. If it takes several values to identify the holder, such as a person and a company, separate their paths by spaces. Separate alternatives by `|`, as in `team.id|enterprise.id`, and the first one that is present is used. In place of a path, you can write the name of one of the account's facts in braces, such as `{team_id}`. */
  subject_field?: (string | null)
  /** The path of the holder's permanent id in the answer of `userinfo_url`. Several paths and alternatives are written as in `subject_field`. Default: `sub`. */
  userinfo_subject_field?: (string | null)
  /** The values that `subject_field` or `userinfo_subject_field` had in earlier versions of the entry. grantd needs them to recognise the holders of accounts that were connected at that time. */
  former_subject_fields?: (Array<string> | null)
  /** To whom a grant belongs. With `organisation`, a colleague may reconnect the account, so grantd does not look for a person in access tokens or by introspection. The entry's own fields and ID tokens still count. Default: `person`. */
  grant_holder?: ("person" | "organisation" | null)
  /** The facts that grantd takes from the provider's callback. Each key is the name of a fact, and its value is the name of the parameter that holds the fact. */
  callback_facts?: (Record<string, string> | null)
  /** The facts that grantd takes from a token answer. Each key is the name of a fact, and its value is the path of the fact in the answer. For a claim whose name is a URL, write the last segment of that URL, as in `id_token.webapi_url`. */
  facts?: (Record<string, string> | null)
  /** An API call that grantd makes when an account is connected, to learn facts that the token answer does not contain. grantd makes it later for an account that lacks them, such as an imported or a machine account. With `connect_by: values`, it is also the call with which grantd checks a customer's API key. If you leave it out, such keys are saved unchecked. */
  facts_request?: ({
    /** The URL to call. If the call only names the holder or an organisation, the URL can contain the account's facts like `api_base_url`, and grantd sends the token as `api_credential` says. */
    url: string
    /** The path of a list whose elements hold the facts. If the list has several elements, each fact is one text with their values separated by commas, such as `12,34`. Default: grantd reads the facts from the whole answer, which can be one object or a list. */
    list_path?: string
    /** The name of each fact, with its path in the answer or in an element of the list. The fact `name` becomes the account's name. The map can be empty if the call only checks entered values, or names the holder or an organisation. */
    fields: Record<string, string>
    /** Selects the elements that belong to this grant, if the list also has those of other grants. It compares the elements with facts that the account already has, for example from the token answer. With `{authEventId: authentication_event_id}`, grantd selects the elements whose member `authEventId` equals the account's fact `authentication_event_id`. If no element matches and the list has only one, grantd takes that one, unless it is an organisation of another tenant's account. */
    match?: Record<string, string>
    /** Leaves out the elements that belong to the provider's other products. With `{product: bc3}`, grantd ignores the elements whose member `product` has another value. An account that has such an organisation keeps it until it is reconnected. */
    only?: Record<string, string>
    /** A JSON document that grantd sends with `POST`. Write it as text, in quotes. In the document, the value `"{token}"` stands for the customer's API key. Default: The request is a `GET`. */
    body?: string
    /** The HTTP statuses besides 2xx with which the API answers a valid key. */
    good_statuses?: Array<number>
  } | null)
  /** Where grantd finds the provider's permanent id of the person who holds the credential. Default: The id that `userinfo_subject_field`, an ID token or `subject_field` names, in this order. With `grant_holder: organisation`, `subject_field` does not count. */
  holder_id?: (Array<string> | null)
  /** Where grantd finds the holder's name. Default: The claims `name`, `given_name` with `family_name`, or `preferred_username`, of the ID token or of the answer of `userinfo_url`. */
  holder_name?: (Array<string> | null)
  /** Where grantd finds the holder's e-mail address. Default: The claim `email` of the ID token or of the answer of `userinfo_url`. */
  holder_email?: (Array<string> | null)
  /** Where grantd finds the id of an organisation that the credential opens. If `facts_request` returns a list, each of its elements is an organisation. Anyone can forge a callback, so a fact from `callback_facts` counts only if it is in the URL of `facts_request` and that request succeeds. */
  organisation_id?: (Array<string> | null)
  /** Where grantd finds the name of that organisation. */
  organisation_name?: (Array<string> | null)
  /** Where grantd finds the id of the connection between the grant and that organisation, for `organisation_disconnect_url`. */
  organisation_connection?: (Array<string> | null)
  /** The URL below which a `DELETE` removes one organisation from a grant. grantd appends a slash and the id of the connection. It sends the request when an account is disconnected and its grant stays for other accounts. */
  organisation_disconnect_url?: (string | null)
  /** Headers that name the organisation in a request to the API. Each value is the name of a fact. The proxy and the clients add a header if the account's fact has exactly one value, and your request does not have that header. */
  organisation_headers?: (Record<string, string> | null)
  /** Where the URL of a request to the API names an organisation. The proxy refuses an API key without `tokens:read` an organisation that the account lacks, there and in `organisation_headers`. The entry needs `organisation_id`. A pattern is a parameter of the query, such as `?account={id}`, or a path that ends with the id, such as `/v2/accounts/{id}`. `*` stands for one segment. A path that does not begin with `/` counts at the first place where it occurs. If the API has another id for the organisation, name its path in the answer to `facts_request`, as in `{element.uuid}`, or in `{id|element.uuid}` for either. Default: The place at which a base URL has the fact that `organisation_id` names. */
  organisation_patterns?: (Array<string> | null)
  /** A person consents for their whole login, which opens every organisation in the list of `facts_request`. A link for a new account then does not ask which of several are meant. Until somebody names them, an API key with `tokens:read` reaches all of them, and other keys reach none. */
  consent_covers_login?: (boolean | null)
  /** With `true`, grantd stores only the ids of holders and organisations, and erases the names and e-mail addresses that it has stored before. Default: `false`. */
  omit_names?: (boolean | null)
  /** Whether the provider gives a person a different id for each OAuth client, which OpenID Connect calls a pairwise subject. When an account moves to another client, grantd then does not take a different id for a different person. Default: `false`. */
  pairwise_subjects?: (boolean | null)
  /** The parameter of the authorization request that preselects a person by e-mail address at a reconnect. Default: `login_hint` if the request has the scope `openid`, and otherwise none. */
  login_hint_parameter?: (string | null)
  /** The parameter of the authorization request that preselects an organisation by its id at a reconnect. */
  organisation_hint_parameter?: (string | null)
  /** The parameters of the authorization request that let a person who is signed in choose another account. A value for `prompt` is added to the one in `authorization_params`. Default: `{prompt: login}` if the request has the scope `openid`, and otherwise none. */
  account_chooser_params?: (Record<string, string> | null)
  /** For a variable whose value can have a second name at the provider, the fact that holds that name. A notice of revocation with only this variable also finds the accounts that have its value in that fact, or as the id of an organisation. For a part of a host name, both must be the whole host name. */
  variable_aliases?: (Record<string, string> | null)
  /** Secrets that the answer to a consent has besides the tokens. Each key is a name, and its value is the path of the secret in the answer. grantd seals them, and returns them only together with the account's token. */
  answer_secrets?: (Record<string, string> | null)
  /** The error codes with which the provider says that a grant or a customer's API key no longer works. List only codes that RFC 6749 section 5.2 does not have, or that the provider uses with a different meaning. If an answer also matches another list, `transient_errors` takes precedence, then `misconfigured_errors`, and this list comes last. */
  terminal_errors?: (Array<string> | null)
  /** The error codes with which the provider says that the same request may succeed later. */
  transient_errors?: (Array<string> | null)
  /** The error codes with which the provider says that your OAuth client is set up wrongly, for example that its client secret is wrong. */
  misconfigured_errors?: (Array<string> | null)
  /** The path of the error code, from the top of the answer. Default: `error`. */
  error_field?: (string | null)
  /** The path of the error message, for a provider whose message says more than its code. grantd compares the message with the lists of errors as if it were a code. At the token endpoint, a listed text of three or more words also matches a part of the message. */
  error_description_field?: (string | null)
  /** The path of a member that says whether the request succeeded. If its value is not `ok_value`, the answer is an error, even if the HTTP status is 200. */
  ok_field?: (string | null)
  /** The value of `ok_field` that means success. Default: `true`. */
  ok_value?: (string | null)
  /** The class of failure for each HTTP status that the provider uses in an unusual way, as in `"403": transient`. A standard error code in the answer takes precedence, and an answer that is a web page never counts as `terminal`. */
  error_statuses?: (Record<string, ("terminal" | "transient" | "misconfigured" | "unrecognised")> | null)
  /** How the provider's API reports errors, for an API that does not use status 401 in the usual way. The members `refused`, `forbidden`, `limited`, `unavailable` and `misconfigured` are lists. Each element is an error code, or an HTTP status written as `http_440`. These lists never apply to the token endpoint. The codes in the entry's `terminal_errors` count as `refused` too. The manual's page on the catalogue says which other fields apply to the API. */
  api_errors?: ({
    /** The path of the error code in the API's answers. In XML, it is the name of the element. Default: `error_field`. grantd also looks at common members such as `error`, `code` and `type`. */
    code_field?: string
    /** The path of the error message, which grantd compares with the lists as if it were a code. Default: `error_description_field`. */
    message_field?: string
    /** The path of a member that says whether the request succeeded. Default: The entry's `ok_field`. */
    ok_field?: string
    /** The value of that member that means success. Default: `true`. */
    ok_value?: string
    /** Whether the API also reports errors with a status of success. `ok_field` implies it. */
    with_200?: boolean
    /** The codes and statuses that mean that the credential does not work. */
    refused?: Array<string>
    /** The codes and statuses that mean that the credential lacks the right to the request. */
    forbidden?: Array<string>
    /** The codes and statuses that mean that a quota or a rate limit is reached. */
    limited?: Array<string>
    /** The codes and statuses that mean that the provider is failing. */
    unavailable?: Array<string>
    /** The codes and statuses that mean that a secret of the integration is wrong, and not the customer's. */
    misconfigured?: Array<string>
  } | null)
  /** The header in which the provider says how long to wait before the next request. grantd reads it in addition to `Retry-After`. */
  retry_after_header?: (string | null)
  /** How to read a number in `Retry-After` or in `retry_after_header`. With `seconds` or `milliseconds`, it is the time to wait. With `timestamp` or `timestamp_ms`, it is the end of the wait in seconds or milliseconds since 1970. Default: `seconds`. */
  retry_after_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms" | null)
  /** How many requests the token endpoint accepts from one OAuth client. grantd paces its refreshes to stay within these limits. */
  rate_limit?: ({
    /** The average number of requests a second. It can be a fraction. */
    requests_per_second?: number
    /** How many requests may be sent in quick succession before the average applies. */
    burst?: number
    /** How many requests may wait for an answer at the same time. */
    concurrency?: number
  } | null)
  /** How many valid tokens one person can have with one OAuth client before the provider revokes the oldest. grantd warns when a person's accounts reach this number. With `1`, grantd also expects each consent to invalidate the earlier tokens of the same person or shop. An account that has those tokens gets the new ones, or is checked at the provider. If it cannot be checked, it changes to `needs_reauth`, unless the consent has returned the same token. A consent that would take them for another account is refused, unless the integration's `on_transfer` is `allow`. */
  token_cap?: (number | null)
  /** The HTTP method of a revocation request. Default: `POST`. */
  revocation_method?: ("POST" | "GET" | "DELETE" | null)
  /** How a revocation request is authenticated. With `client`, the OAuth client authenticates as it does at the token endpoint. With `basic`, it uses HTTP Basic, and with `signed_jwt` a JWT that it signs with the integration's `client_key`. With `bearer`, the token that is being revoked authenticates the request. With `none`, the request is not authenticated. Default: `client`. */
  revocation_auth?: ("client" | "basic" | "bearer" | "none" | "signed_jwt" | null)
  /** The header that authenticates a revocation request, if no value of `revocation_auth` fits. It contains `{token}` or `{client_secret}`, as in `X-Api-Key: {token}`. */
  revocation_credential?: (string | null)
  /** The name of the parameter that carries the token in a revocation request. Default: `token`. */
  revocation_token_parameter?: (string | null)
  /** The kind of token that the revocation endpoint accepts, if it accepts only one kind. With `access_token` and `revocation_revokes: token`, the refresh token counts as revoked only if `refresh_ends_access_token` is set. Default: The endpoint accepts both kinds. */
  revocation_takes?: ("access_token" | "refresh_token" | null)
  /** Parameters that grantd adds to a revocation request. A value can be `{client_id}`, `{client_secret}` or a fact of the account in braces. If a value is a fact, that fact identifies the grant, and grantd sends no token. */
  revocation_params?: (Record<string, string> | null)
  /** How the parameters of a revocation request are encoded in its body. Default: `form`. */
  revocation_body_format?: ("form" | "json" | null)
  /** How far a revocation reaches. With `token`, it revokes the token and those that were issued with it. With `grant`, it revokes all tokens that the person has given to your OAuth client, which can include those of other accounts. So here `grant` means all of the person's consents together, and not just the one behind this account. Default: Not known. grantd spares a shared grant, and revokes the spared tokens when its last account leaves. */
  revocation_revokes?: ("grant" | "token" | null)
  /** With `true` and `revocation_revokes: token`, grantd revokes a grant a minute after a reconnect has replaced it, or a link has refused its person. Set it only if every consent makes a grant of its own. Some servers, such as oidc-provider, issue different tokens under one grant for each browser, and the revocation would invalidate the new tokens. Default: `false`. grantd revokes such grants when the account is disconnected. */
  revoke_replaced_grants?: (boolean | null)
  /** A regular expression (RE2) for client ids, for a provider at which a revocation also affects the person's grants to related OAuth clients. Two OAuth clients are related if the first group of the expression matches the same text in both ids. For example, Google's client ids begin with the number of their project, so its entry has `([0-9]+)[-.].+`. When you disconnect an account, grantd then takes into account that the revocation would also affect the person's accounts at related OAuth clients. */
  revocation_clients?: (string | null)
  /** The integration's secret with which the provider signs its webhooks. Default: `signing_secret`. */
  webhook_secret?: ("signing_secret" | "client_secret" | null)
  /** The ways in which the provider signs a webhook, the strongest first. grantd verifies the first one that a message has, and no other. */
  webhook_signatures?: (Array<{
    /** The header that carries the signature. */
    header: string
    /** Further headers, with the values that a message must have for this signature to apply. */
    when_headers?: Record<string, string>
    /** `hmac_sha256` uses the secret as its key. `sha256` hashes a text that contains the secret. `basic` is HTTP Basic authentication with the client id and the secret, which signs nothing. */
    algorithm: ("hmac_sha256" | "sha256" | "basic")
    /** The text that is signed. It must contain `{body}`, and can contain `{timestamp}`, `{method}`, `{url}` and `{secret}`. */
    text?: string
    /** The characters whose percent-encoding is undone in `{url}`. */
    unescape_in_url?: string
    /** How the signature is written. Default: `hex`. */
    encoding?: ("hex" | "base64")
    /** What precedes the signature in the header, such as `sha256=`. */
    prefix?: string
    /** The header with `{timestamp}`, in seconds or milliseconds since 1970. grantd refuses a message whose timestamp is more than five minutes from its own clock. */
    timestamp_header?: string
  }> | null)
  /** What a verified message means. The first rule whose conditions hold applies. Without one, the message names no account. */
  webhook_messages?: (Array<{
    /** Sources, each with the value that it must have. The value `{client_id}` stands for the integration's client id. */
    when?: Record<string, string>
    /** The accounts that the message concerns. An account must fit one element of the list. An element is skipped if the message has no value for one of its sources. */
    accounts?: Array<{
      /** The source of the id of the accounts' holder. */
      holder_id?: string
      /** The source of the id of an organisation that the accounts open. */
      organisation_id?: string
      /** The source of the id that `subject_field` or `userinfo_subject_field` names. Like those fields, it can have several parts, separated by spaces. */
      subject?: string
      /** Names of facts, each with its source. */
      facts?: Record<string, string>
      /** Names of variables, each with its source. */
      variables?: Record<string, string>
    }>
    /** Marks the message as an uninstall notice. The value is its name in the history of accounts. */
    notice?: string
    /** The source of the time of the uninstall. Only if the signature covers this time and the accounts' ids does the notice invalidate accounts. Otherwise it causes a check at the provider. */
    occurred_at?: string
    /** The members of the JSON object with which the application must answer a challenge, each with its source. */
    reply?: Record<string, string>
    /** Further members of that object. Each is the HMAC-SHA256 of its source under the secret, in hex. */
    signed_reply?: Record<string, string>
  }> | null)
  /** Whether the provider sends its uninstall notice as a `DELETE` request to the redirect URI. grantd then receives that notice itself. Default: `false`. */
  webhook_at_callback?: (boolean | null)
}

/** The latest check of a customer's key or password at the provider's API. A request that has succeeded through the proxy can take the place of the daily check. An account lacks this field if no check of its present credential is known. */
export type Check = {
  /** When the provider was asked. */
  at: string
  /** `inconclusive` means that the provider did not answer, or that its answer did not say whether the credential works. */
  result: ("accepted" | "refused" | "inconclusive")
}

/** An answer that a check has seen, without secrets and the customer's data. */
export type CheckAnswer = {
  /** The request: refresh, client for any other token request, or api. */
  at: string
  /** The HTTP status. */
  status: number
  /** The body, with invented values except for lifetimes, error codes and error messages. It is empty for a web page and for a success of the API. */
  body: string
  /** How grantd has read the answer, such as token, terminal or forbidden. */
  means: string
}

/** One thing that the provider did, beside what the entry says. The texts are for people and may change. */
export type CheckFinding = {
  /** One of api_call, refresh, api_call_after_refresh, access_token_lifetime, refresh_rotation, refresh_token_lifetime, key_expiry, scopes, identity, facts, holder and organisations. Later versions may add topics. */
  topic: string
  /** The provider agrees with the entry or differs from it, or a request failed. noted means that nothing needs to change, and not_known that the check could not tell. */
  result: ("agrees" | "differs" | "failed" | "noted" | "not_known")
  /** What the entry says, with the integration's overrides. It is empty if the entry says nothing. */
  entry: string
  /** What the provider did. */
  observed: string
  /** What follows from the finding, or why the check cannot tell. */
  note?: string
  /** Fields of the catalogue that correct the entry, if the result is differs. With any other result they are only a possibility, and the note says when to use them. */
  override?: Record<string, unknown>
}

/** A request that a check sends to the provider, or leaves out. */
export type CheckStep = {
  /** One of api_call, refresh, api_call_after_refresh and userinfo. */
  name: string
  /** Whether the step runs. */
  runs: boolean
  /** What the step sends, or why it is left out. The text is for people and may change. */
  description: string
}

/** The nodes and the shards of the cluster. */
export type Cluster = {
  nodes: Array<Node>
  shards: Array<Shard>
}

/** The result of a confirmed link. */
export type ConfirmedLink = {
  account: Account
  /** The link's `return_url`, with `status` and `account` in its query, if the link had one. Send the browser there. */
  return_url?: string
}

/** Says what has happened with a link or a device authorization. */
export type ConnectAttempt = {
  /** The id of the link. */
  link: string
  /** The account that the link was made for, as `tenant/id`. It may not exist. */
  account: string
  /** The user of the account. */
  user?: string
  /** The id of the integration. */
  integration: string
  /** How far the newest attempt with the link has got. */
  stage: ("created" | "opened" | "entered" | "device_code" | "at_provider" | "returned" | "choosing" | "confirming" | "connected")
  /** When the last step was taken. */
  at: string
  /** The link's last five failures, the newest first. A failure that repeats is listed once. */
  failures: Array<ConnectFailure>
  /** Why a link that has connected no account no longer works: `link_expired`, `link_used`, `link_cancelled`, `key_ended` or `account_revoked`. */
  ended?: string
}

/** Has a tenant's recent attempts to connect. */
export type ConnectAttemptList = {
  /** The attempts, the newest first. */
  attempts: Array<ConnectAttempt>
}

/** Says why an attempt has connected no account. */
export type ConnectFailure = {
  /** When it has last happened. */
  at: string
  /** An error code of the provider or of grantd, as in the events of links. */
  reason: string
  /** The provider's explanation. It is untrusted text, which may have passed through the person's browser. */
  provider_message?: string
  /** Whether the person got an approval link to forward to their administrator. */
  approval_offered?: boolean
  /** Whether the provider has said that an administrator must approve your app. */
  approval_required?: boolean
}

/** An integration that the customer can connect. */
export type Connectable = {
  /** The integration's id. */
  integration: string
  /** The provider's name. */
  name: string
  /** The address of the provider's logo, if an operator has set one. */
  logo_url?: string
  /** One line about the integration. It is the integration's `description`, or else a line of grantd's own in the language of the header `Accept-Language`. */
  description?: string
  /** It is `true` if each consent ends the person's earlier tokens, so that adding a duplicate would break the existing account. Otherwise it is absent. */
  ends_earlier_tokens?: boolean
}

/** A page of integrations that the customer can connect. */
export type ConnectableList = {
  /** The integrations. */
  integrations: Array<Connectable>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** An account as its customer sees it. */
export type Connection = {
  /** The account's id within the tenant. */
  account: string
  /** The provider's id in the catalogue, or `custom`. */
  provider: string
  /** The provider's name. */
  name: string
  /** The integration's id, to be shown beside `name`. It is present only if the customer needs it to tell two integrations apart. */
  qualifier?: string
  /** The address of the provider's logo, if an operator has set one. */
  logo_url?: string
  /** The account's display name, if it has one. */
  account_name?: string
  holder?: Holder
  /** The organisations that the account opens, without their `api_url`. */
  organisations?: Array<Organisation>
  /** Whether the account's credential works. grantd does not currently use the state `pending`. */
  state: ("pending" | "active" | "needs_reauth")
  /** Why the account is in `needs_reauth`. It is empty in other states. */
  reason: string
  /** The id of the incident that may still bring back an account in `needs_reauth`. While it is present, grantd retries by itself, and the customer need not reconnect yet. */
  incident?: string
  unusable?: Unusable
  /** The scopes that were requested and that the person has not allowed. A reconnect asks for them again. The field is absent if there are none. */
  missing_scopes?: Array<string>
  /** It is `true` in the session of a user for an account of the whole tenant, which that user cannot change. Otherwise it is absent. */
  shared?: boolean
  /** Whether a person can reconnect the account with a link. */
  can_reconnect: boolean
  /** It is `true` if a person connects the account by entering a key, a password or other values. Otherwise it is absent. */
  entered?: boolean
  /** The expiry time of a credential that grantd cannot renew. The field appears at most 14 days before that time. */
  credential_expires_at?: string
}

/** A connect, a change of the holder or a disconnect. */
export type ConnectionEntry = {
  /** When it happened. For a change of the holder, this is when grantd noticed it. */
  at: string
  /** connected, reconnected, imported, holder_changed, disconnected, connected_or_imported; later versions can add values. */
  what: string
}

/** A page of a session's accounts. */
export type ConnectionList = {
  /** The accounts. */
  connections: Array<Connection>
  /** The session's tenant. Compare it and `user` before you repeat a request with a renewed session. */
  tenant?: string
  /** The session's user, if it has one. */
  user?: string
  /** What the session allows. */
  allow: Array<string>
  /** It is `true` if the session has a `page_url`, so that a request for a link needs `confirms`. Otherwise it is absent. */
  page_confirms?: boolean
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** Has the last connects, changes of the holder and disconnects of an account. Refreshes do not push them out. An account lacks this field until release 1.4.0 or later has written to it, and while an earlier release answers for it. */
export type ConnectionLog = {
  /** The last three entries of each kind, newest first. */
  entries: Array<ConnectionEntry>
  /** Whether the log has recorded everything since the account was created. */
  complete: boolean
  /** The time after which an incomplete log has recorded everything. If an incomplete log lacks this field, even the newest entries may be missing. */
  complete_since?: string
}

/** A grantd API key that was created, changed or rotated. */
export type CreatedKey = {
  /** The key's id, which appears in logs and lists. */
  id: string
  /** A label that says what the key is for. */
  name: string
  /** The tenant that the key is limited to, or `*` for all tenants. */
  tenant: string
  /** The user for whom the key acts, if it is limited to one. */
  user?: string
  /** If true, the key is for an agent and reaches the accounts of all users. */
  all_users?: boolean
  /** If true, every key, session, link and import that this key makes must be for a user. Other requests get 400. */
  require_user?: boolean
  /** The `confirm_url` of the key's links, if it has one. */
  confirm_url?: string
  /** The integrations that the key is limited to. `*` stands for all of them, and is the default. */
  integrations: Array<string>
  /** What the key may do within its scope. `admin` includes all other permissions. */
  permissions: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy" | "keys:mint" | "admin")>
  /** The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither this field nor `mcp_tools`, it may send all requests. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow`. */
  api_tools?: boolean
  /** How many requests a second the key may send to each node. The default is the setting `limits.key_requests`. */
  max_rate?: number
  /** When the key was created. */
  created_at: (string | null)
  /** When the key expires. It is null if the key never expires. */
  expires_at: (string | null)
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. */
  narrowing?: Narrowing
  /** The id of the API key that created this one, or `person:` and the name of a person who did so in the dashboard. It is absent for the admin key and for keys whose creator was not recorded. */
  created_by?: string
  /** When a node last accepted the key, a key that it has minted, or a session that it has made. A use on another node appears within a minute. It is absent if no use is recorded. */
  last_used_at?: string
  /** The number of the present value, counted from 1. It is absent until the first rotation. */
  version?: number
  previous?: PreviousKey
  /** The secret key. grantd stores only a hash of it, and cannot show it again. It is empty unless this call has generated it. */
  key: string
  /** Hints about possible mistakes in the request, such as an integration that does not exist. */
  warnings?: Array<string>
}

/** The credential of an imported account. Its fields depend on `type`. An empty text counts as absent. */
export type Credentials = ({
  type: "oauth2"
  /** The current access token. */
  access_token?: string
  /** The current refresh token. */
  refresh_token?: string
  /** The access token's remaining lifetime in seconds. Send either this or `expires_at`. */
  expires_in?: number
  /** When the access token expires. A time in the past is accepted only with a `refresh_token`. */
  expires_at?: (string | null)
  /** The scopes that were granted. */
  scopes?: Array<string>
  /** Further secrets that came with the tokens, such as the URL of an incoming webhook. A name has lower-case letters, digits and `_`. If the account takes the tokens, these replace its further secrets. */
  secrets?: Record<string, string>
} | {
  type: "client_credentials"
  /** The scopes to ask for. */
  scopes?: Array<string>
} | {
  type: "jwt_bearer"
  /** The user for whom the tokens act. The default is the OAuth client itself. */
  subject?: string
  /** Further claims of the JWT. Set `sub` to null to remove the subject. You cannot set `iss`, `aud`, `exp`, `iat`, `nbf` or `jti`. */
  claims?: Record<string, unknown>
  /** The scopes to ask for. */
  scopes?: Array<string>
} | {
  type: "token_exchange"
  /** The token to exchange. */
  subject_token: string
  /** The subject token's type, such as `urn:ietf:params:oauth:token-type:jwt`. */
  subject_token_type: string
  /** The name of the service at which you will use the tokens. */
  audience?: string
  /** The URI of the service at which you will use the tokens. */
  resource?: string
  /** The scopes to ask for. */
  scopes?: Array<string>
} | {
  type: "api_key"
  /** The key. */
  api_key: string
} | {
  type: "basic"
  /** The user name. */
  username: string
  /** The password. */
  password: string
} | {
  type: "values"
  /** The values, by the names of the inputs in the provider's catalogue entry. */
  values: Record<string, string>
} | {
  type: ("api_key" | "basic" | "values")
  /** The key, for the type `api_key`. */
  api_key?: string
  /** The user name, for the type `basic`. */
  username?: string
  /** The password, for the type `basic`. */
  password?: string
  /** The values, for the type `values`. */
  values?: Record<string, string>
  /** When the credential expires. */
  expires_at: string
} | {
  type: "values_exchange"
  /** The values, by the names of the inputs in the provider's catalogue entry. */
  values: Record<string, string>
  /** The scopes to ask for. */
  scopes?: Array<string>
})

/** The confirmation that a tenant, or one of its users, was deleted. */
export type DeletionReceipt = {
  tenant: string
  /** The user, if only one user of the tenant is deleted. */
  user?: string
  asked_at: string
  deleted_at: string
  accounts: number
  /** The number of grants with each outcome. */
  grants: Record<string, number>
  /** The number of the accounts' other grants with each outcome. These are grants that were replaced or refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of accounts, which may have had further grants before grantd counted them. */
  other_grants?: Record<string, number>
  /** What is left, and until when. It is absent in receipts of version 1.0.0 and earlier. */
  remains?: Array<Remainder>
}

/** One event on its way to one webhook. */
export type Delivery = {
  /** The delivery's id. */
  id: string
  /** The event's id, which the message carries as `webhook-id`. */
  event: string
  /** The event's type. */
  type: string
  /** The event's account as `tenant/id`. It is empty if the event concerns no account. */
  account: string
  /** The event's integration. */
  integration: string
  /** A parked delivery is not tried again until you replay it. */
  state: ("pending" | "delivered" | "parked")
  /** The number of attempts since the delivery was created or last replayed. */
  attempts: number
  /** When the event happened. */
  event_at: (string | null)
  /** When the last attempt was made. */
  last_attempt_at: (string | null)
  /** The status of the last attempt, or 0 if there has been no answer. */
  http_status: number
  /** How long the last attempt took, in milliseconds. */
  latency_ms: number
  /** The beginning of the receiver's last answer. */
  answer: string
  /** Why the last attempt got no answer. */
  error: string
  /** When the next attempt is due. For a pending delivery, null means that it waits for an earlier event of the same account. */
  next_attempt_at: (string | null)
}

/** A page of deliveries. */
export type DeliveryList = {
  /** The deliveries, newest first. */
  deliveries: Array<Delivery>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A device authorization. Only the answer that starts it contains the code and its addresses. */
export type Device = {
  /** The id with which you ask for the status. */
  id: string
  /** The account that the code connects, as `tenant/id`. If it has found a duplicate, it is the existing account. */
  account: string
  /** The code that the person enters. Anybody who has it can connect the account. */
  user_code?: string
  /** The provider's page on which the person enters the code. */
  verification_uri?: string
  /** An address that already contains the code, if the provider offers one. */
  verification_uri_complete?: string
  /** When the code stops working. */
  expires_at: (string | null)
  /** How often grantd polls the provider, in seconds. */
  interval: number
  /** The account is connected when the status is `success`. */
  status: ("pending" | "success" | "denied" | "failed" | "expired")
  /** Why the status is `denied`, `failed` or `expired`. */
  reason?: string
}

/** The account's display name: one line of at most 256 bytes. If it is absent or empty, an existing account keeps its name. */
export type DisplayName = string

/** A group of objects that a change ends, or that it leaves although they depend on its object. */
export type Effect = {
  /** `links`, `keys`, `webhooks`, `integrations`, `deliveries`, `installs`, or `sessions`, which includes minted keys. Later versions can add kinds. */
  kind: string
  /** Whether the objects end. Otherwise they stay. */
  ends: boolean
  /** How many objects there are. Links, installs and deliveries are counted up to 1000. It is absent for sessions, which grantd does not store. */
  count?: number
  /** True if there may be more objects than `count`, because a node did not answer in time. */
  incomplete?: boolean
  /** The ids of up to 100 of the objects. */
  ids?: Array<string>
  /** A description for people, with what they can do. */
  text: string
}

/** Says what a change would end or leave, besides its own object. */
export type EffectList = {
  /** The effects. The list is empty if the change concerns nothing else. */
  effects: Array<Effect>
}

/** Something that happened to an account or an integration. */
export type Event = {
  /** The event's unique id, by which you can recognise a repetition. An event of the type `stream:gap` has none. */
  id?: string
  /** The type of the event, such as `integrated_account:created`. Later versions can add types. */
  type: string
  /** When the event happened. */
  timestamp: (string | null)
  data: EventData
}

/** What an event concerns. */
export type EventData = {
  /** The account's tenant. It is absent for events of an integration. */
  tenant?: string
  /** The account, as `tenant/id`. */
  account?: string
  /** The account's display name, if it has one. */
  account_name?: string
  /** The account's user, if it has one. */
  user?: string
  /** The account's labels, if it has any. An event about a link has the link's labels. */
  labels?: Record<string, string>
  holder?: Holder
  /** The organisations that the account opens. Only events about its connection have them. */
  organisations?: Array<Organisation>
  /** The integration's id. */
  integration?: string
  /** The account's state after the event, if the event's type determines it. */
  state?: ("active" | "needs_reauth" | "disconnected")
  /** A code of the provider or of grantd that says why the event happened. */
  reason?: string
  /** The provider's own explanation of a refusal, as one line of plain text without secrets. It is meant for people, and programs should look at `reason`. */
  provider_message?: string
  /** For `integrated_account:unusable`, the `remedy` of the account's field `unusable`. */
  remedy?: string
  /** For `integrated_account:unusable`, the resource whose token is refused, if that is the cause. */
  resource?: string
  /** The id of the incident in which the account was refused or has come back, if there is one. */
  incident?: string
  /** The account's generation after the event. */
  generation?: number
  /** For `stream:gap`, the number of events that were dropped. Only keys that see all accounts get this field. */
  lost?: number
  /** For `link:denied` and `link:failed`, a link that the person can forward to an administrator, if an approval may help. */
  approval_url?: string
  /** With `approval_url`, whether the provider has said that the person needs an approval. */
  approval_required?: boolean
}

/** A list of events. */
export type EventList = {
  /** The events. */
  events: Array<Event>
  /** The position after these events. Send it as `after` in your next request. */
  next: string
  /** True if the list is shorter than `limit` although there may be more events, because some could not be read. A later request with `next` gets them. */
  incomplete?: boolean
}

/** The query of `GET /v1/events`. */
export type EventsQuery = {
  /** The position after which to continue: the id of a server-sent event, or `next` from an EventList. With `start` or `0`, the answer begins at the oldest event that grantd still has. By default it begins now. */
  after?: string
  /** Return only events of these types, separated by commas. */
  types?: string
  /** Return only the events of this tenant. */
  tenant?: string
  /** Return only the events of this user's accounts and links. */
  user?: string
  /** Return only the events of this account, written as `tenant/id`. */
  account?: string
  /** Return only the events of this integration and its accounts. A name includes tenants' own integrations with that name. */
  integration?: string
  /** For a JSON answer, how long to wait if there is no event yet, such as `30s`. The maximum is `1m`. */
  wait?: string
  /** For a JSON answer, the maximum number of events. */
  limit?: number
}

/** Hands grantd an authorization code or a short-lived token that your application has obtained itself. It has either `code` or `token`. */
export type Exchange = {
  /** The id of the integration whose OAuth client the code or token is for. If the tenant has an own integration with this name, that one is used, unless the account is still connected through the common one. */
  integration: string
  /** An authorization code, as from a popup or a mobile SDK. grantd sends it to the provider at most once. */
  code?: string
  /** The PKCE verifier of the code, if its request had a challenge. */
  code_verifier?: string
  /** The redirect URI that the provider expects with the code. By default, grantd sends none. */
  redirect_uri?: string
  /** A token that the entry's `subject_token_grant` describes, such as Shopify's session token. grantd does not exchange it while the account works. */
  token?: string
  /** Your application's id of the person to whom a new account belongs. By default, a new account is shared by the tenant. An existing account keeps its user; if you name another one, the answer is 409 `account_exists`. */
  user?: string
  name?: DisplayName
  /** Your application's own labels for the account. They replace all labels that it has, unless the result is `unchanged`. */
  labels?: Record<string, string>
  /** The scopes that the code was requested with, or that the token should be exchanged for. The default is the integration's scopes. */
  scopes?: Array<string>
  /** Values for variables in the provider's addresses that neither the integration, the account nor the token has. */
  variables?: Record<string, string>
  /** With `true`, the request may connect an account that was disconnected, or create one for a tenant or user that was deleted, and a token is exchanged even if the account works. Set it only if the person has asked to connect. */
  reconnect?: boolean
  /** With `true`, a different user of the provider may reconnect the account. */
  allow_other_identity?: boolean
}

/** The answer to an exchange. */
export type Exchanged = {
  account: Account
  /** What the request has done. With `unchanged`, nothing was sent to the provider: the account works without the token, or an earlier request with the same code has connected it. */
  result: ("created" | "reconnected" | "unchanged")
}

/** What an export records about an account besides its credential. Only `POST /v1/accounts:import` accepts it, and restores it only for new accounts. Set no field yourself but `source_stopped`. */
export type Exported = {
  /** The account's state; the default is active. An account in another state does not need a credential. */
  state?: ("active" | "needs_reauth" | "disconnected")
  /** Why the account is in `needs_reauth`. */
  reason?: string
  /** When the account was created. */
  created_at?: string
  /** The scopes that were asked for. */
  requested_scopes?: Array<string>
  /** The scopes that the provider's API has demanded. */
  needed_scopes?: Array<string>
  /** The type of the access token, such as Bearer. */
  token_type?: string
  /** When the refresh token expires. */
  refresh_expires_at?: string
  /** True if the provider did not say when the access token expires. */
  expiry_assumed?: boolean
  /** When the provider issued the tokens. An import uses it to decide whether an existing account has newer ones. */
  issued_at?: string
  /** True if `issued_at` is the time of an import from another system, so that the tokens may be older. */
  issue_assumed?: boolean
  /** A hash that identifies the person who connected the account. */
  subject?: string
  /** Accounts in one export have the same value if they use the same grant. */
  grant_id?: string
  /** Accounts in one export have the same value if the provider revokes their grants together. */
  wider_grant_id?: string
  /** Further hashes of the person who authorised the account, if it is not active. */
  identity?: string
  /** True if the exporting cluster no longer refreshes the account, and these are its newest tokens. An export with `handed_back` sets it. Without it, a new account whose refresh token may rotate is observed. */
  source_stopped?: boolean
}

/** The query of `GET /v1/accounts:find`. */
export type FindQuery = {
  /** The integration's id. */
  integration: string
  /** The tenant. An API key for one tenant may leave it out. */
  tenant?: string
  /** Find only an account of this user. Without it, grantd finds a shared account. For an API key of a user, it looks first for that user's own account, and then for a shared one. */
  user?: string
}

/** Something that needs an operator. */
export type Finding = {
  /** The kind of finding, such as `quorum`, `misconfigured` or `backup`. Later versions can add kinds. */
  check: string
  /** What is wrong, in one line. */
  text: string
  /** What to do next. */
  do: string
  /** The integration that the finding concerns. */
  integration?: string
  /** The webhook that the finding concerns. */
  webhook?: string
  /** That webhook's tenant, or `*` if it is for all tenants. With the condition `tenant`, it is the tenant whose requests fail. */
  tenant?: string
  /** When the problem began, if that is known. */
  since?: string
  /** What the provider, the webhook's receiver or the operator gave as the cause, such as `invalid_client`. */
  reason?: string
  /** Tells the findings of one kind apart. For `webhooks` it is `disabled`, `failing`, `delayed` or `parked`. For `provider` it is `host` if only the accounts at one host are affected, and `tenant` if only one tenant's requests are seen to fail. For `incident` it is `recovered` if a refused account works again. For `needs_reauth` it is `incident` while accounts are in one. For `misconfigured` it is the integration's `condition`. */
  condition?: string
  /** The id of the incident that the finding is about. */
  incident?: string
}

/** The status of the cluster. */
export type FleetStatus = {
  /** True if nothing needs an operator. */
  healthy: boolean
  /** One line with the most urgent finding, or saying that all is well. */
  verdict: string
  /** What needs an operator, the most urgent first. */
  findings: Array<Finding>
  /** Failed revocations that raise no alert: those that have only just begun to fail, and those that a running node has given up in the last day. They do not affect `healthy`. The field is absent if there are none, or if the key's scope is limited. */
  warnings?: Array<Finding>
  /** Risks in how the installation is set up. They do not affect `healthy`. The field is absent if there are none, or if the key's scope is limited. */
  advice?: Array<Advice>
  /** When the last backup was made, by the schedule or on request. The field is absent if no node knows of one, or if the key's scope is limited. */
  last_backup_at?: string
  /** Sentences about settings that could save work, and about API keys that miss accounts. They do not affect `healthy`, and only keys with the permission `admin` get them. */
  suggestions?: Array<string>
  /** The number of accounts of each integration, without disconnected ones. */
  integrations: Array<IntegrationStatus>
  /** For each integration, when the provider first issued a token to its OAuth client. An integration is left out if its client has not been used since it last changed, or if grantd has no request with which to check its keys. */
  accepted_at?: Record<string, string>
  /** The state of each webhook that has recent or waiting deliveries. Only keys with the permission `admin` get this field. */
  webhooks?: Array<WebhookStatus>
  /** For each integration with accounts in `needs_reauth`, their highest share in each of the last 24 hours, ending with the current hour. Only keys for all tenants get this field. */
  needs_reauth_by_hour?: Record<string, Array<number>>
  /** The number of refreshes that are due in each minute of the next hour. The first minute includes overdue ones. The field is absent if the key's scope is limited, or if there are too many to count. */
  refreshes_by_minute?: Array<number>
  /** The number of failed token requests in the last hour, by class of failure. The field is absent if there were none, or if the key's scope is limited. */
  refresh_errors?: Record<string, number>
  backups?: BackupSchedule
  audit_log?: AuditLogSize
  /** The number of shards. The field is absent if the key's scope is limited. */
  shards?: number
  /** The number of shards whose accounts were counted. The field is absent if that number is 0, or if the key's scope is limited. */
  shards_counted?: number
  /** Nodes that are running but did not report. */
  silent?: Array<string>
  /** True if the key sees more accounts than were counted. */
  more?: boolean
  /** True if findings or accounts may be missing, because a node did not report or not all accounts were counted. `healthy` then covers only the rest. */
  incomplete?: boolean
}

/** What has become of one grant that an account has given up. */
export type GrantRevocation = {
  /** How the account gave the grant up: `disconnect`, `replaced`, `moved` or `discarded`. Later versions can add values. */
  origin?: string
  /** The integration to which the grant was given. */
  integration?: string
  /** `pending`, `revoked`, `refused`, `no_way`, `ended`, `kept` or `unknown`, as in a revocation's report. A key that does not see all accounts gets `released` if the outcome depends on who else holds the grant. Later versions can add values. */
  outcome: string
  /** A code of the provider or of grantd. While the outcome is `pending`, it is the reason of the delay, if any. */
  reason?: string
  /** When the outcome became known. With `pending` and `released`, it is when the account gave the grant up. */
  at?: string
  last_answer?: RevocationAnswer
  /** When grantd will next try a pending revocation. */
  next_try_at?: string
  /** When grantd will give up a pending revocation, and destroy the tokens. */
  deadline?: string
  /** What to do about a delay, for people. */
  advice?: string
}

/** The grants of one tenant and one integration that never got an account. */
export type GrantsWithoutAccount = {
  /** The tenant for which the grants were meant. It is empty for unclaimed installs. */
  tenant: string
  /** The integration's id. */
  integration: string
  /** The number of grants with each outcome. All outcomes but `revoked` are reasons why a grant may still be valid. */
  other_grants: Record<string, number>
  /** A page of the provider on which the customer can revoke a grant. */
  help_url?: string
}

/** How far an account's move between grantd and another system has come. */
export type Handover = {
  /** `adopting`: the other system is about to be told to stop. `stopped`: grantd has stopped refreshing, and has given its tokens to nobody. `writing`: a delivery has claimed the tokens, and may have written them. `delivered`: the other system has the tokens. */
  state: ("adopting" | "stopped" | "writing" | "delivered")
  /** When the adoption or the hand-back began. */
  since: string
  /** The name of the last delivery that claimed the tokens. */
  delivery?: string
}

/** A step of an adoption or a hand-back. */
export type HandoverStep = {
  /** The state to record. */
  state: ("adopting" | "stopped" | "writing" | "delivered")
  /** The account's `generation`, which identifies the tokens. `writing` and `delivered` require it. */
  generation?: number
  /** A name of up to 128 bytes that you choose for this delivery. `writing` requires it. */
  delivery?: string
  /** With `writing`, the account's `handover.delivery` as you have read it, if it has one. With `stopped`, the delivery whose claim you give up because it has written nothing. */
  previous?: string
}

/** A page of an account's history. */
export type History = {
  /** The lines, newest first. */
  history: Array<HistoryLine>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
}

/** One thing that happened to an account. */
export type HistoryLine = {
  /** The line's number, counted from 0 for each account. */
  number: number
  /** When it happened. */
  at: (string | null)
  /** created, imported, reactivated, reauthorised, refreshed, refresh_failed, needs_reauth, refresh_interrupted, refresh_salvaged, refresh_never_sent, refresh_retried, retry_scheduled, refresh_outcome_lost, refresh_discarded, disconnected, revoked, revocation_skipped, revocation_failed, grant_released, refresh_token_expiring, credential_expiring, token_handed_out, link_denied, link_failed, link_expired, lifetime_corrected, token_refused, insufficient_scope, restored, adopting, adopted, handed_back, delivered, identity_changed, moved, calls_failing, calls_recovered, calls_unexplained, organisation_removed, organisation_restored, unusable, usable, refusal_believed; later versions can add values. */
  what: string
  /** A code that says why it happened, or why it failed. */
  reason: string
  /** An explanation for people. It contains no secrets. */
  detail: string
  /** The account's generation at that time. */
  generation: number
  /** The id of the refresh to which the line belongs, if any. */
  attempt: string
  /** The node that wrote the line. */
  node: string
}

/** The person, or the technical user, whose credential an account holds. A field is absent if the provider has not told it. The texts come from the provider's users, so escape them wherever you show them. */
export type Holder = {
  /** The provider's id of the holder. */
  id?: string
  /** The holder's name. */
  name?: string
  /** The holder's e-mail address. The provider may not have verified it, and it can change. Use it to show or find an account, and not to sign anybody in. */
  email?: string
}

/** The result for one line of an import. */
export type ImportResult = {
  /** The number of the line in the request, counted from 1. */
  line: number
  /** The tenant that the line names. */
  tenant?: string
  /** The id that the line names. */
  id?: string
  /** `unchanged` means that the account already had this credential. `kept` means that the account keeps its own credential, and `reason` says why. `refused` means that the line is wrong, and `problem` says why. */
  result: ("created" | "updated" | "unchanged" | "kept" | "refused")
  /** The account's state after the import. */
  state?: ("active" | "needs_reauth" | "disconnected")
  /** Why the account kept its credential. `newer`: its credential is newer than the line's. `dead`: the provider has refused the line's credential. `disconnected`: the account was disconnected. `age_unknown`: the account works, and the line does not show which credential is newer. `refreshed_by_grantd`: the line is marked as observed, but grantd refreshes the account. `refresh_token_kept` goes with `updated` and `unchanged`: the line has no refresh token, and the account keeps its own. `source_may_refresh` goes with `created`, `updated` and `unchanged`: the account is observed, and the line is from an export without `exported.source_stopped`, or repeats the refresh token that a hand-back has delivered. */
  reason?: ("newer" | "dead" | "disconnected" | "age_unknown" | "refreshed_by_grantd" | "refresh_token_kept" | "source_may_refresh")
  problem?: Problem
  /** What keeps the account from working although the line was accepted, such as a missing fact that the URL of the provider's API needs. It is a text for people. */
  warning?: string
}

/** An integration's latest run of refusals that may be a mistake. Only keys of all tenants see `reason`, `provider_message` and the edit. */
export type Incident = {
  /** The id by which accounts and events name the incident. */
  id: string
  /** When the incident began. */
  since: string
  /** It is `true` while grantd tries the refused accounts again by itself. */
  open: boolean
  /** When the incident closed. */
  closed_at?: string
  /** When a refused account was last found to work. Others may still be refused. */
  recovered_at?: string
  /** The provider's error code in the first refusal. */
  reason?: string
  /** The provider's own explanation of that refusal. It is dropped when the incident closes. */
  provider_message?: string
  /** When the integration was edited before the incident, if it was. */
  edited_at?: string
  /** The names of the settings that this edit changed. */
  edited_fields?: Array<string>
}

/** A value that a person enters to connect an account. */
export type Input = {
  /** The name by which other fields refer to the value, in braces. */
  name: string
  /** The label of the field on the form. Common labels, such as `API key` and `Subdomain`, are translated. */
  title: string
  /** Whether the value is a secret. A value that is not secret becomes a variable of the account and can be part of a URL. Default: `true`. */
  secret?: boolean
  /** An example that shows what the value looks like. */
  example?: string
  /** A regular expression (RE2) for the usual form of the value. grantd also accepts values that do not match, but it uses the pattern to tidy up what a person pastes. For example, with the pattern `[^/]+`, the pasted address `acme.example/start` becomes `acme.example`. Each named group becomes a variable of the account and is not secret, such as the region in `[0-9a-f]+-(?P<region>us[0-9]+)`. */
  pattern?: string
  /** Whether a person can leave the field empty. Default: `false`. */
  optional?: boolean
  /** Set this to `integration` for a value that all accounts share. The value is then the integration's `client_secret`, or its `client_id` if the input is not secret. Default: Each account has a value of its own. */
  set_by?: "integration"
  /** Whether grantd generates the value, which the person then copies to the provider. An example is the external id of an AWS role. Default: `false`. */
  generated?: boolean
}

/** An install that has started at the provider, and that no tenant has claimed yet. */
export type Install = {
  /** The id of the install. It does not suffice for a claim, which also needs the browser that has installed. */
  id: string
  /** The id of the integration. */
  integration: string
  holder?: Holder
  /** The organisations that the install opens, if the provider names any. */
  organisations?: Array<Organisation>
  /** When the install arrived. */
  created_at: string
  /** When the install can no longer be claimed. */
  expires_at: string
}

/** A page of unclaimed installs. */
export type InstallList = {
  /** The installs. */
  installs: Array<Install>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** The name of an installation. */
export type Installation = {
  /** A name such as `production`. It is empty if there is none. */
  name: string
}

/** Your OAuth client at a provider, without its secrets. The object also contains any catalogue fields that the integration overrides. */
export type Integration = CatalogueOverrides & {
  /** The integration's id. */
  id: string
  /** The one tenant that has the integration. It follows from the id, and is absent if the integration is common to all tenants. */
  tenant?: string
  /** The name under which the links and sessions of `tenant` use the integration. It is absent if `tenant` is. */
  replaces?: string
  /** The provider's id in the catalogue, or `custom`. */
  provider: string
  /** The id of your OAuth client. */
  client_id: string
  /** Whether a signing secret is stored. */
  signing_secret_set?: boolean
  /** For how long the provider's webhooks, session tokens and installs are still accepted with the previous secret, after you have replaced the secret that signs them. Without it, the previous secret stops working at once. */
  secret_overlap_seconds?: number
  /** Whether a client secret is stored. */
  client_secret_set: boolean
  /** Whether a client key is stored. */
  client_key_set: boolean
  /** The certificate for the client key, in PEM. */
  client_certificate?: string
  /** The scopes that links ask for by default. */
  scopes: Array<string>
  /** The integration's own redirect URI, if it has one. */
  redirect_uri: string
  /** The name of your application, which people see when they connect an account. */
  display_name: string
  branding?: Branding
  /** A plain description of each scope, which people see when they connect an account. */
  scope_descriptions: Record<string, string>
  /** The origins to which grantd may send people after they have connected an account. */
  return_origins: Array<string>
  /** One line that tells customers what the integration is for. Without it, they see a line of grantd's own. */
  description?: string
  /** Lets an install start at the provider, at the address `/oauth/callback/` with the integration's id. grantd keeps the grant, and sends the browser to this page of your application with `install` and `integration` in the query. Your application then claims the install with a link. */
  install_return_url?: string
  /** The day on which the client secret expires, if an operator has recorded it. */
  client_secret_expires_on?: string
  /** What a link, a claim or an exchange does if it would take the grant of another active account. That happens where a consent invalidates the earlier tokens, as at Shopify and Zoom. With `refuse`, the other account keeps working, and the request ends as `already_connected` or `account_exists`. That is the default, except for a consent that returns the other account's token again. With `allow`, the other account loses its grant. */
  on_transfer?: ("allow" | "refuse")
  logo?: Logo
  mcp?: MCPServer
  /** `misconfigured` means that the provider refuses your OAuth client. */
  state: ("ok" | "misconfigured")
  /** Why the integration is misconfigured. It is empty otherwise. */
  reason: string
  /** Tells programs how the integration is misconfigured: the provider refuses the `client`, the `issuer` gave no usable metadata, the node cannot use the catalogue's `entry`, or `other`. It is absent unless the integration is misconfigured. Later versions can add conditions. */
  condition?: string
  /** When an operator paused the integration. It is absent unless the integration is paused. */
  paused_at?: string
  /** Why the integration is paused. */
  pause_reason?: string
  incident?: Incident
  /** When grantd stopped the refreshes because the provider refused one refresh token after another. It is absent unless the refreshes are held. */
  held_at?: string
  /** Since when grantd has not asked for some narrow tokens, because grants were lost when the provider refused them. It is absent unless a narrow token is held. `GET /v1/status` names them. */
  resources_held_at?: string
  /** When the integration was created. */
  created_at: (string | null)
  /** When the integration last changed. */
  updated_at: (string | null)
  /** Only in the answer to a change: sentences about settings that probably do not do what you want. */
  warnings?: Array<string>
}

/** How a provider behaved for one account, beside what its entry says. */
export type IntegrationCheck = {
  /** The id of the integration. */
  integration: string
  /** The id of its entry in the catalogue, or custom. */
  provider: string
  /** The account that was used, as `tenant/id`. */
  account: string
  /** Whether this was only a dry run. */
  dry_run: boolean
  /** All steps, in the order in which they run. */
  steps: Array<CheckStep>
  /** The list is empty after a dry run, and if no step could run. */
  findings: Array<CheckFinding>
  /** The fields to set on the integration. They correct all findings with the result differs for which a correction is known. */
  overrides: Record<string, unknown>
  /** The answers of the token endpoint and the API. */
  answers?: Array<CheckAnswer>
}

/** A page of integrations. */
export type IntegrationList = {
  /** The integrations. */
  integrations: Array<Integration>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** The scopes of one integration. */
export type IntegrationScopes = {
  id: string
  provider: string
  /** The number of this page's accounts that have an OAuth grant. */
  accounts: number
  /** When grantd began to record the use of the API. */
  usage_since: (string | null)
  scopes: Array<ReviewedScope>
  areas: Array<APIArea>
}

/** The numbers of an integration's accounts. */
export type IntegrationStatus = {
  id: string
  active: number
  needs_reauth: number
  /** How many of the active accounts have a credential that expires within 14 days. It is absent if there are none. */
  expiring?: number
  /** How many of the active accounts callers cannot use. It is absent if there are none. */
  unusable?: number
  /** How many of the active accounts rest. It is absent if there are none. */
  resting?: number
}

/** A grantd API key, without the secret key itself. */
export type Key = {
  /** The key's id, which appears in logs and lists. */
  id: string
  /** A label that says what the key is for. */
  name: string
  /** The tenant that the key is limited to, or `*` for all tenants. */
  tenant: string
  /** The user for whom the key acts, if it is limited to one. */
  user?: string
  /** If true, the key is for an agent and reaches the accounts of all users. */
  all_users?: boolean
  /** If true, every key, session, link and import that this key makes must be for a user. Other requests get 400. */
  require_user?: boolean
  /** The `confirm_url` of the key's links, if it has one. */
  confirm_url?: string
  /** The integrations that the key is limited to. `*` stands for all of them, and is the default. */
  integrations: Array<string>
  /** What the key may do within its scope. `admin` includes all other permissions. */
  permissions: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy" | "keys:mint" | "admin")>
  /** The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither this field nor `mcp_tools`, it may send all requests. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow`. */
  api_tools?: boolean
  /** How many requests a second the key may send to each node. The default is the setting `limits.key_requests`. */
  max_rate?: number
  /** When the key was created. */
  created_at: (string | null)
  /** When the key expires. It is null if the key never expires. */
  expires_at: (string | null)
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. */
  narrowing?: Narrowing
  /** The id of the API key that created this one, or `person:` and the name of a person who did so in the dashboard. It is absent for the admin key and for keys whose creator was not recorded. */
  created_by?: string
  /** When a node last accepted the key, a key that it has minted, or a session that it has made. A use on another node appears within a minute. It is absent if no use is recorded. */
  last_used_at?: string
  /** The number of the present value, counted from 1. It is absent until the first rotation. */
  version?: number
  previous?: PreviousKey
}

/** An API key to store. */
export type KeyDeclaration = {
  /** A label that says what the key is for. */
  name?: string
  /** The tenant that the key is limited to, or `*` for all tenants. */
  tenant: string
  /** Limits the key to the accounts of this user of the tenant. The key can also use the tenant's shared accounts, but cannot change them. Such a key cannot have the permission `admin`. */
  user?: string
  /** If true, the key of an `agent` reaches the accounts of all users. Without this field, `user` and `accounts`, such a key reaches only shared accounts. A minted key does not inherit it. */
  all_users?: boolean
  /** If true, every key, session, link and import that this key makes must be for a user. Other requests get 400. */
  require_user?: boolean
  /** The `confirm_url` of every link that the key or its sessions make. A request cannot name another one. The key of a user or an agent gets no links without it. */
  confirm_url?: string
  /** The integrations that the key is limited to. `*` stands for all of them, and is the default. A name includes tenants' own integrations with that name. */
  integrations?: Array<string>
  /** What the key may do within its scope. `admin` includes all other permissions. */
  permissions: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy" | "keys:mint" | "admin")>
  /** The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** How long the key works, such as `15m` or `30d`. By default, it works until you delete it. */
  ttl?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither this field nor `mcp_tools`, it may send all requests. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow` to the APIs of the key's accounts. A minted key has them only if it asks for them, and its parent has them. */
  api_tools?: boolean
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. You can change this limit, but not remove it. */
  narrowing?: Narrowing
  /** How many requests a second the key may send to each node. The default is the setting `limits.key_requests`. */
  max_rate?: number
  /** When the key stops working, in place of `ttl`. */
  expires_at?: (string | null)
  /** The key's value, which must be random. Without it, grantd generates one for a new key and for a rotation. */
  key?: string
  /** How long a replaced value still works, up to `30d`. The default is `24h`. `0s` also ends an overlap that is under way. */
  overlap?: string
  /** Accept a secret that is withdrawn, because it was deleted or replaced before. */
  reinstate?: boolean
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  id?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  created_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  created_by?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  last_used_at?: unknown
  /** The number of the present value, counted from 1. It is absent until the first rotation. */
  version?: number
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  previous?: unknown
}

/** A page of API keys. */
export type KeyList = {
  /** The keys. */
  keys: Array<Key>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A new value for an API key. */
export type KeyRotation = {
  /** The key's value, which must be random. Without it, grantd generates one for a new key and for a rotation. */
  key?: string
  /** How long a replaced value still works, up to `30d`. The default is `24h`. `0s` also ends an overlap that is under way. */
  overlap?: string
  /** Accept a secret that is withdrawn, because it was deleted or replaced before. */
  reinstate?: boolean
}

/** What an API key or a person has left behind. */
export type KeyTrace = {
  /** What still exists and gives access. Each key follows the key that has made it. */
  objects: Array<TracedObject>
  /** What the audit log has of the same keys, the oldest first. */
  actions: Array<TracedAction>
  /** Sentences about what the trace may lack. */
  warnings?: Array<string>
  /** True if a part of the period could not be read or listed. The warnings say why. Without `since`, the period is that of `audit.keep`. */
  incomplete?: boolean
  /** The time from which the audit log is complete. It is absent unless entries of the period have been removed. */
  complete_since?: string
  /** The percentage of the audit log that has been read. Only the lines of a stream have it, except the last. */
  progress?: number
}

/** A connect link. */
export type Link = {
  /** The address for the person. Unless the link has a `confirm_url`, anybody who has it can connect the account. */
  url: string
  /** When the link stops working. */
  expires_at: (string | null)
  /** The account that the link connects, as `tenant/id`. */
  account: string
  /** Names the link in lists, and for cancelling it. It is no secret. */
  id?: string
}

/** Says who is signed in to your application in the browser that has brought a code. */
export type LinkConfirmation = {
  /** The code from the query of the link's `confirm_url`. */
  code: string
  /** The tenant of the person who is signed in. An API key for one tenant may leave it out. */
  tenant?: string
  /** The person who is signed in. It is required if the link has a user, and is not compared if the link is for a shared account. */
  user?: string
}

/** A page of open links. */
export type LinkList = {
  /** The links. */
  links: Array<OpenLink>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** Says what has become of a link. */
export type LinkResult = {
  /** The result of the newest attempt. After `denied` or `error`, the person may still try again. */
  status: ("pending" | "success" | "denied" | "error")
  /** Why the status is `denied` or `error`, as in the query of a `return_url`. */
  reason?: string
  /** The account as `tenant/id`. If the link has found a duplicate, it is the existing account. */
  account: string
  approval?: Approval
  /** After `other_identity`, the person and the organisations that the provider has named instead, in one line. */
  signed_in_as?: string
  /** Where to send the browser after a session has confirmed the link: its `return_url` with the result, or the page that closes its popup. Other answers lack this field. */
  return_url?: string
}

/** The provider's logo that an operator has uploaded. An integration without one lacks this field. */
export type Logo = {
  /** The path at which every node serves the picture, without an API key. */
  path: string
  /** The width in pixels. */
  width: number
  /** The height in pixels. */
  height: number
}

/** A message of JSON-RPC 2.0, as the Model Context Protocol defines it. */
export type MCPMessage = {
  /** The version of JSON-RPC. */
  jsonrpc: "2.0"
  /** A string or a number that ties a response to its request. */
  id?: (string | number)
  /** The method of a request or a notification. */
  method?: string
  /** The parameters of the method. */
  params?: Record<string, unknown>
  /** The result of a request that succeeded. */
  result?: Record<string, unknown>
  /** The error of a request that failed. */
  error?: Record<string, unknown>
}

/** What grantd has discovered about the integration's MCP server. The integration of a server without OAuth has the field `mcp_url` instead. */
export type MCPServer = {
  /** The URL that the integration was given. */
  url: string
  /** The resource for which grantd requests tokens (RFC 8707). */
  resource: string
  /** The issuer of the authorization server. */
  authorization_server: string
  /** How the authorization server knows the OAuth client: by an id that you gave, by a metadata document that grantd serves, or by dynamic registration (RFC 7591). */
  client: ("given" | "document" | "registered")
  /** When the registered client's secret expires. grantd replaces it before then. It is null if there is no such time. */
  client_secret_expires_at: (string | null)
  /** When grantd last read the server's metadata. */
  looked_at: (string | null)
  /** The names of the fields that grantd discovered, as opposed to those that you set. */
  found: Array<string>
}

/** An object, and the set of files that manages it. */
export type ManagedObject = {
  /** The kind of the object. */
  kind: ("providers" | "integrations" | "webhooks" | "keys")
  /** The object's id. For the webhook of a tenant, it is `TENANT/ID`. */
  id: string
  /** The name of the set of files. */
  set: string
}

/** A short-lived key that grantd does not store. */
export type MintedKey = {
  /** The key's id in logs: the parent's id, a dot, and a part of its own. */
  id: string
  /** Always empty. */
  name: string
  /** The tenant that the key is limited to. */
  tenant: string
  /** The user that the key is limited to. The key sees that user's accounts, and may use the tenant's shared ones. */
  user?: string
  /** If true, the key is for an agent and reaches the accounts of all users. */
  all_users?: boolean
  /** The address at which your application confirms every link that the key makes. */
  confirm_url?: string
  /** The integrations that the key is limited to. `*` stands for all of them, and is the default. */
  integrations: Array<string>
  /** What the key may do within its scope. */
  permissions: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy")>
  /** The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither this field nor `mcp_tools`, it may send all requests. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow`. */
  api_tools?: boolean
  /** How many requests a second the key may send to each node. The default is the setting `limits.key_requests`. */
  max_rate?: number
  /** When the key was created. */
  created_at: (string | null)
  /** When the key expires. */
  expires_at: string
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. */
  narrowing?: Narrowing
  /** The id of the API key that created this one, or `person:` and the name of a person who did so in the dashboard. It is absent for the admin key and for keys whose creator was not recorded. */
  created_by?: string
  /** When a node last accepted the key, a key that it has minted, or a session that it has made. A use on another node appears within a minute. It is absent if no use is recorded. */
  last_used_at?: string
  /** The id of the API key that has minted this one. */
  parent: string
  /** The secret key. grantd does not store it. */
  key: string
  /** Hints about possible mistakes in the request, such as an integration that does not exist. */
  warnings?: Array<string>
}

/** An account that has another integration now than the one that a mass revocation selects. */
export type MovedAccount = {
  /** The account, as `tenant/id`. */
  account: string
  /** The number of the account's earlier grants that may still be valid, with each outcome. It can include grants of other integrations. */
  other_grants: Record<string, number>
  /** A page of the provider on which the customer can revoke a grant. */
  help_url?: string
}

/** What a narrow token is for. It needs at least one field. */
export type Narrowing = {
  /** One resource, such as `https://acme.sharepoint.com`. */
  resource?: string
  /** Scopes, or the permissions of an installation such as `contents:read`. */
  scopes?: Array<string>
  /** Repositories of an installation, without their owner. */
  repositories?: Array<string>
}

/** An account to import. */
export type NewAccount = {
  /** The customer to whom the account belongs. */
  tenant: string
  /** The account's id. By default, grantd generates one that sorts by time and cannot be guessed. */
  id?: string
  name?: DisplayName
  /** The id of the account's integration. */
  integration: string
  /** Leave it out only if the integration's `api_credential` is `none`. */
  credentials?: Credentials
  /** Your application's id of the person to whom a new account belongs, such as an e-mail address or a UUID. It is compared exactly. By default, a new account gets the user of the API key, and is shared by the tenant if the key has none. An existing account keeps its user; if you name another one, the answer is 409 `account_exists`. */
  user?: string
  /** Your application's own labels for the account. They replace all labels that it has; by default, it keeps them. A name has 1 to 64 letters, digits and `. _ -`. */
  labels?: Record<string, string>
  /** Values for variables in the provider's addresses, such as a subdomain. An existing account keeps the values that you leave out. An empty text removes one. */
  variables?: Record<string, string>
  /** What the provider has said about the account, such as `realm_id`. These are added to the account's facts, and an empty text removes a fact. */
  facts?: Record<string, string>
  /** With `true`, grantd tries a token even if the provider has refused it before. The field works only if the account is not active. It does not make an active account take a refused token. */
  retry_dead?: boolean
  /** With `true`, a working account takes the tokens although their `expires_at` shows that they are older than its own. Only `POST /v1/accounts` accepts it. */
  replace?: boolean
  /** With `true`, another system refreshes the new account. This field does not change who refreshes an existing account. */
  observed?: boolean
  exported?: Exported
}

/** A new admin key. */
export type NewAdminKey = {
  /** The new key. Choose it at random, from visible ASCII characters. */
  key: string
  /** How long the previous admin key keeps working, up to `90d`. With `0s`, it stops working at once on every node that is connected to the cluster. */
  overlap?: string
}

/** A request for a device code. */
export type NewDevice = {
  /** The id of the integration to connect. If the tenant has an own integration with this name, that one is used, unless the account is still connected through the common one. */
  integration: string
  /** The customer to whom the account belongs. */
  tenant: string
  /** The account's id. If the account exists, the code reconnects it. By default, grantd generates an id. */
  account?: string
  name?: DisplayName
  /** Your application's id of the person to whom a new account belongs, such as an e-mail address or a UUID. It is compared exactly. By default, a new account gets the user of the API key, and is shared by the tenant if the key has none. An existing account keeps its user; if you name another one, the answer is 409 `account_exists`. */
  user?: string
  /** Your application's own labels for the account. They replace all labels that it has; by default, it keeps them. A name has 1 to 64 letters, digits and `. _ -`. */
  labels?: Record<string, string>
  /** The scopes to ask for; the default is the integration's scopes. grantd adds the scopes that an existing account requested before. */
  scopes?: Array<string>
  /** With `true`, grantd does not add the scopes that an existing account requested before. */
  replace_scopes?: boolean
  /** Values for variables in the provider's addresses. Send every value that neither the integration nor the account has, because there is no page that could ask the person for it. */
  variables?: Record<string, string>
  /** With `true`, a different user of the provider may reconnect the account. */
  allow_other_identity?: boolean
  /** With `true`, an account that is connected through another integration changes to this one. It works as before until the person has consented. */
  move?: boolean
  /** What happens if the code would create an account, and the same user of the tenant has connected the same holder and organisations already. `add` creates the account anyway. `reconnect` gives the new credential to the existing account. `refuse` ends with the reason `already_connected`. The default is `add`. If the consent invalidates the existing account's tokens, it is `reconnect` without an `account`, and otherwise `refuse`. */
  on_duplicate?: ("add" | "reconnect" | "refuse")
}

/** What to export, and who can decrypt it. */
export type NewExport = {
  /** Public age or SSH keys. The private key of any one of them decrypts the export. */
  recipients: Array<string>
  /** Export only the accounts of this tenant. */
  tenant?: string
  /** Export only the accounts of this integration. */
  integration?: string
  /** With `true`, the export begins with the accounts' integrations, including their secrets, and the catalogue entries that those need. Each of these lines has the fields `define` (`provider` or `integration`), `id`, and `body`, which is the body of the PUT that creates it. */
  definitions?: boolean
  /** With `true`, the export contains only accounts that grantd has handed back. In the export they are not marked as observed, and have `exported.source_stopped`, because whoever imports them will refresh them. */
  handed_back?: boolean
}

/** An integration to store. It needs `provider` or `mcp_url`. Besides these fields, it can have any field of a catalogue entry, which then overrides the entry's value. With `null`, the integration does without the entry's value. Do not put secrets into such fields, because GET returns them. The read-only fields are accepted so that you can send back the answer of a GET. */
export type NewIntegration = CatalogueOverrides & {
  /** The URL of an MCP server, in place of `provider`. The URL cannot have a query or a fragment. It must use https, unless the server is on the node's own machine. grantd discovers whatever the request does not set, and sets up an OAuth client. For a server that takes an API key, also set `connect_by` to `values`. For one that takes no credential, set `api_credential` to `none` as well. */
  mcp_url?: string
  /** The provider's id in the catalogue, or `custom`. */
  provider?: string
  /** The id of your OAuth client. With `mcp_url`, send it only if you have registered a client yourself. */
  client_id?: string
  /** The secret of your OAuth client. grantd never returns it. If it is absent, an existing integration keeps its secret. */
  client_secret?: string
  /** Store a new `client_secret` without trying it at the provider, for example after a leak. Otherwise grantd refuses a secret that fails while the stored one works. */
  skip_secret_check?: boolean
  /** Store another client id, token or refresh URL, issuer, MCP server, `connect_by` or `url_variables`, although the integration has active OAuth accounts or pending revocations, which may then fail. Otherwise the answer is 409 `conflict` with the reason `endangers_accounts`. */
  endanger_accounts?: boolean
  /** A private key for signed JWTs or mutual TLS, as PEM, a JWK, or the JSON file of a Google service account. To have grantd generate one, send `generate` (for RS256), `generate:ES256`, `generate:PS256` or `generate:EdDSA`. grantd never returns the key. If the field is absent, an existing integration keeps its key. */
  client_key?: string
  /** The private key to which the provider binds tokens with DPoP (RFC 9449). grantd reveals this key only in an export. Send it only when you restore an integration from an export. An integration that already has such a key keeps its own. */
  dpop_key?: string
  /** The secret with which the provider signs its webhooks, if that is not the client secret. grantd reveals it only in an export. If it is absent, an existing integration keeps its signing secret. */
  signing_secret?: string
  /** For how long the provider's webhooks, session tokens and installs are still accepted with the previous secret, after you have replaced the secret that signs them. Without it, the previous secret stops working at once. */
  secret_overlap_seconds?: number
  /** The certificate for `client_key` and its chain, in PEM, for mutual TLS (RFC 8705). If the request has neither `client_certificate` nor `client_key`, an existing integration keeps its certificate. */
  client_certificate?: string
  /** The scopes that links ask for by default. */
  scopes?: Array<string>
  /** The redirect URI that you registered at the provider. The default is grantd's public address followed by `/callback`, or for an MCP server by `/oauth/callback/` and the integration's id. The URI cannot have a fragment. It must use https, unless it leads to the node's own machine. */
  redirect_uri?: string
  /** The name of your application, which people see when they connect an account. */
  display_name?: string
  branding?: Branding
  /** A plain description of each scope, which people see when they connect an account. */
  scope_descriptions?: Record<string, string>
  /** The origins to which grantd may send people after they have connected an account, such as `https://app.example.com`. */
  return_origins?: Array<string>
  /** One line that tells customers what the integration is for. Without it, they see a line of grantd's own. */
  description?: string
  /** Lets an install start at the provider, at the address `/oauth/callback/` with the integration's id. grantd keeps the grant, and sends the browser to this page of your application with `install` and `integration` in the query. Your application then claims the install with a link. */
  install_return_url?: string
  /** The day on which the client secret expires, such as `2027-06-30`. grantd warns 14 days ahead. A request that replaces the secret and repeats the stored day removes the day. */
  client_secret_expires_on?: string
  /** What a link, a claim or an exchange does if it would take the grant of another active account. That happens where a consent invalidates the earlier tokens, as at Shopify and Zoom. With `refuse`, the other account keeps working, and the request ends as `already_connected` or `account_exists`. That is the default, except for a consent that returns the other account's token again. With `allow`, the other account loses its grant. */
  on_transfer?: ("allow" | "refuse")
  /** Read-only. It must equal the id in the path. */
  id?: string
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  tenant?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  replaces?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  signing_secret_set?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  client_secret_set?: boolean
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  client_key_set?: boolean
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  logo?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  mcp?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  state?: string
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  reason?: string
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  condition?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  paused_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  pause_reason?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  incident?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  held_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  resources_held_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  created_at?: (string | null)
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  updated_at?: (string | null)
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  warnings?: unknown
}

/** A request to check an integration with one of its accounts. */
export type NewIntegrationCheck = {
  /** The account to use, as `tenant/id`. */
  account: string
  /** A path below the API's base URL that is safe to GET, with an optional query. Without it, the check sends the entry's facts_request. */
  path?: string
  /** If this is true, the answer only lists the steps, and nothing is sent to the provider. */
  dry_run?: boolean
  /** Limits the check to these steps, such as those that a dry run has announced. If the list is absent or empty, all steps may run. */
  steps?: Array<("api_call" | "refresh" | "api_call_after_refresh" | "userinfo")>
}

/** A request for a grantd API key. */
export type NewKey = {
  /** A label that says what the key is for. */
  name?: string
  /** The tenant that the key is limited to, or `*` for all tenants. */
  tenant: string
  /** Limits the key to the accounts of this user of the tenant. The key can also use the tenant's shared accounts, but cannot change them. Such a key cannot have the permission `admin`. */
  user?: string
  /** If true, the key of an `agent` reaches the accounts of all users. Without this field, `user` and `accounts`, such a key reaches only shared accounts. A minted key does not inherit it. */
  all_users?: boolean
  /** If true, every key, session, link and import that this key makes must be for a user. Other requests get 400. */
  require_user?: boolean
  /** The `confirm_url` of every link that the key or its sessions make. A request cannot name another one. The key of a user or an agent gets no links without it. */
  confirm_url?: string
  /** The integrations that the key is limited to. `*` stands for all of them, and is the default. A name includes tenants' own integrations with that name. */
  integrations?: Array<string>
  /** What the key may do within its scope. `admin` includes all other permissions. */
  permissions: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy" | "keys:mint" | "admin")>
  /** The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** How long the key works, such as `15m` or `30d`. By default, it works until you delete it. */
  ttl?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither this field nor `mcp_tools`, it may send all requests. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow` to the APIs of the key's accounts. A minted key has them only if it asks for them, and its parent has them. */
  api_tools?: boolean
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. */
  narrowing?: Narrowing
  /** How many requests a second the key may send to each node. The default is the setting `limits.key_requests`. */
  max_rate?: number
}

/** A request for a connect link. */
export type NewLink = {
  /** The id of the integration to connect. If the tenant has an own integration with this name, that one is used, unless the account is still connected through the common one. */
  integration: string
  /** The customer to whom the account belongs. */
  tenant: string
  /** The account's id. If the account exists, the link reconnects it. By default, grantd generates an id. */
  account?: string
  name?: DisplayName
  /** Your application's id of the person to whom a new account belongs, such as an e-mail address or a UUID. It is compared exactly. By default, a new account gets the user of the API key, and is shared by the tenant if the key has none. An existing account keeps its user; if you name another one, the answer is 409 `account_exists`. */
  user?: string
  /** Your application's own labels for the account. They replace all labels that it has; by default, it keeps them. A name has 1 to 64 letters, digits and `. _ -`. */
  labels?: Record<string, string>
  /** The scopes to ask for; the default is the integration's scopes. grantd adds the scopes that an existing account requested before. If the customer enters an API key, the key must have both the scopes in this field and the integration's scopes. */
  scopes?: Array<string>
  /** With `true`, grantd does not add the scopes that an existing account requested before. */
  replace_scopes?: boolean
  /** Values for variables in the provider's addresses, such as a subdomain. An existing account keeps the values that you leave out. The page asks the person for any that are still missing. */
  variables?: Record<string, string>
  /** Where to send the person afterwards. Its origin must be among the integration's `return_origins`. By default, the person ends on a page of grantd. */
  return_url?: string
  /** Makes the link wait for your application. After the consent, grantd holds the grant and sends the person to this address, with `code` in its query, for `POST /v1/links:confirm`. Its origin must be among the integration's `return_origins`. The default is the `confirm_url` of the API key, if it has one. */
  confirm_url?: string
  /** How long the link works, from `1m` to `24h`. The default is `15m`. */
  ttl?: string
  /** With `true`, a different user of the provider may reconnect the account. */
  allow_other_identity?: boolean
  /** With `true`, an account that is connected through another integration changes to this one. It works as before until the person has consented. */
  move?: boolean
  /** The language of the link's pages, as a tag such as `de` or `pt-BR`. Without it, or if grantd has no texts in that language, the pages follow the browser. */
  language?: string
  /** What happens if the link would create an account, and the same user of the tenant has connected the same holder and organisations already. `add` creates the account anyway. `reconnect` gives the new credential to the existing account. `refuse` ends with the reason `already_connected`. The default is `add`. If the consent invalidates the existing account's tokens, it is `reconnect` without an `account`, and otherwise `refuse`. */
  on_duplicate?: ("add" | "reconnect" | "refuse")
  /** With `true`, the provider is asked to let the person choose an account, even if they are signed in. */
  choose_account?: boolean
  /** With `true`, the person chooses one organisation if the grant opens several. */
  choose_organisation?: boolean
  /** With `true`, the link's pages name no holder and no organisation, and grantd preselects none at the provider. */
  omit_hint?: boolean
  /** Further parameters of the authorization request, such as `login_hint`. They cannot replace a parameter of the protocol, the catalogue entry or the integration. The API key of a user or an agent cannot set them. */
  authorization_params?: Record<string, string>
  /** With `true`, a link that offers an approval link goes on working for 21 days from then, so that the person can use it after their administrator has approved your OAuth client. */
  wait_for_approval?: boolean
  /** The id of an install that has started at the provider. The link then claims it, and works only in the browser that has installed. It needs a `confirm_url`, and the default of `on_duplicate` is `reconnect`. */
  install?: string
}

/** A request for a short-lived key. A limit that you leave out is that of the parent, which is the API key that sends the request. */
export type NewMintedKey = {
  /** The one tenant that the key is limited to. It is required if the parent is for all tenants. */
  tenant?: string
  /** The user that the key is limited to. The key sees that user's accounts, and may use the tenant's shared ones. */
  user?: string
  /** If true, the key of an `agent` reaches the accounts of all users. Without this field, `user` and `accounts`, such a key reaches only shared accounts. A minted key does not inherit it. */
  all_users?: boolean
  /** The address at which your application confirms every link that the key makes. */
  confirm_url?: string
  /** The integrations that the key is limited to. */
  integrations?: Array<string>
  /** What the key may do. The default is the parent's permissions other than `admin` and `keys:mint`. */
  permissions?: Array<("tokens:read" | "accounts:read" | "accounts:write" | "links:create" | "proxy")>
  /** The accounts that the key is limited to, written as `tenant/id`. */
  accounts?: Array<string>
  /** The name of the AI agent that uses the key. The account's history records each token that the agent gets. */
  agent?: string
  /** How long the key works, up to `24h`. The default is `15m`. The key never outlives its parent. */
  ttl?: string
  /** The requests that the key may send through the proxy, such as `GET /contacts/**`. Without this field and `mcp_tools`, the key has its parent's policy. */
  allow?: Array<string>
  /** The tools of MCP servers that the key may call through the proxy, such as `get_*`. */
  mcp_tools?: Array<string>
  /** If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow` to the APIs of the key's accounts. A minted key has them only if it asks for them, and its parent has them. */
  api_tools?: boolean
  /** The narrow token to which the key is limited. The key gets it in place of an account's default token, and cannot have `admin` or `accounts:write`. */
  narrowing?: Narrowing
  /** How many requests a second the key may send to each node. They also count against the parent's limit. */
  max_rate?: number
}

/** A catalogue entry to store. It has the same fields as an entry in a file, which docs/generated/catalogue-fields.md lists. With `extends`, it inherits the fields that it does not set from the named entry, and `null` removes an inherited field. Without `extends`, it needs a `name`. Unless it has `connect_by: values`, it also needs `token_url` or `issuer`. */
export type NewProvider = Record<string, unknown>

/** A request to revoke many grants. Its fields `tenant` and `integration` are the *selection*, which says whose grants to revoke. Without them, the request selects all accounts. The fields `again`, `after` and `once` decide whether a repeated request revokes the grants of customers who have reconnected. Normally, send none of them for the first leak, and `after` for each later one. Without any of the three fields, the answer is 409 if a selected account was connected after an earlier revocation that covered it. Otherwise grantd starts a new revocation, unless one with the same selection is under way. */
export type NewRevocation = {
  /** Select only the accounts of this tenant. */
  tenant?: string
  /** Select only the accounts of this integration. */
  integration?: string
  /** How many accounts to disconnect each second. The default is 100. */
  rate?: number
  /** With `true`, you can repeat the same request until a day after the revocation has finished, or until you close the revocation. In that time, grantd returns the first revocation and starts none. Both requests must have `once: true`. You do not need this field if you send `again` or `after`. */
  once?: boolean
  /** With `false`, the request is safe to repeat at any time: if there has been a revocation with the same selection, grantd returns it and starts none. If the request would revoke a grant that was given after a revocation with another selection, the answer is 409. With `true`, every request starts a new revocation, which also revokes the grants of customers who have reconnected. */
  again?: boolean
  /** The id of the latest revocation. Send it after another leak, to revoke the grants that customers have given since that revocation too. The first request starts a new revocation, and a repetition returns it. If another request has revoked the same selection since, and an account was connected after that, the answer is 409, unless you also send `again: false`. You cannot combine this field with `again: true`. */
  after?: string
}

/** A request for a session. */
export type NewSession = {
  /** The customer whose accounts the session shows. */
  tenant: string
  /** The person who uses the session. They see their own accounts, and the tenant's shared accounts, which they cannot change. The default is the user of the API key. A session without a user sees only the shared accounts. */
  user?: string
  /** Labels for the accounts that the session newly connects. */
  labels?: Record<string, string>
  /** The address of your page with the web component, within the `return_origins` of the integrations. The person comes there after their consent, and the component confirms the link. A session without a `page_url` or a `confirm_url` gets no links. */
  page_url?: string
  /** The `confirm_url` of the session's links, if your backend confirms them. The default is that of the API key, if it has one. It cannot be combined with `page_url`. */
  confirm_url?: string
  /** Limits the session to these integrations. The default is all that the API key sees. */
  integrations?: Array<string>
  /** Limits the session to these accounts, written as `tenant/id`. The default is all that the API key sees. */
  accounts?: Array<string>
  /** The origins of the pages that may use the session, such as `https://app.example.com`. The default is all origins. Only browsers obey this limit. */
  origins?: Array<string>
  /** What the person may do besides reconnecting accounts. A session that is limited by `accounts` cannot allow `connect`. */
  allow?: Array<("connect" | "disconnect" | "rename")>
  /** How long the session lasts, from `1m` to `24h`. The default is `15m`. */
  ttl?: string
}

/** A request for a link in a session. Send either `integration` or `account`. */
export type NewSessionLink = {
  /** The id of an account to reconnect, without its tenant. */
  account?: string
  /** The integration of a new account. The session must allow `connect`. */
  integration?: string
  /** Where to send the person afterwards. Its origin must be among the integration's `return_origins`. */
  return_url?: string
  /** What happens if the link would create an account, and the same user of the tenant has connected the same holder and organisations already. `add` creates the account anyway. `reconnect` gives the new credential to the existing account. `refuse` ends with the reason `already_connected`. The default is `add`. If the consent invalidates the existing account's tokens, it is `reconnect` without an `account`, and otherwise `refuse`. */
  on_duplicate?: ("add" | "reconnect" | "refuse")
  /** With `true`, the provider is asked to let the person choose an account, even if they are signed in. */
  choose_account?: boolean
  /** With `true`, the person chooses one organisation if the grant opens several. */
  choose_organisation?: boolean
  /** With `true`, the link's pages name no holder and no organisation, and grantd preselects none at the provider. */
  omit_hint?: boolean
  /** With `true`, the link's window closes after a success, and after `already_connected` and `other_identity`, which your page must then explain. It has no effect with a `return_url`. */
  popup?: boolean
  /** With `true`, you say that the page at the session's `page_url` calls `POST /v1/session/links:confirm`. Such a session gets no link without it. */
  confirms?: boolean
}

/** The objects that a set of files declares. */
export type NewSetupPlan = {
  /** The name of the set of files. */
  set: string
  /** The objects, with their secrets. */
  objects?: Array<SetupObject>
  /** Also plan to delete the other objects that the set manages. */
  prune?: boolean
  /** With `prune`, plan to retire API keys and not to delete them, which spares their open links. */
  keep_links?: boolean
  /** Objects, as `kind/id`, that may get a withdrawn secret or be made for a deleted tenant or user. */
  reinstate?: Array<string>
}

/** The name of a tenant. */
export type NewTenant = {
  /** One line of at most 256 bytes. An empty text removes the name. */
  name: string
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  id?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  deleting?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  accounts?: unknown
}

/** A webhook to store. */
export type NewWebhook = {
  /** Where grantd posts the events. A private address must be allowed in the setting `outgoing.allow`. */
  url: string
  /** The types of events to deliver. `*` stands for all types except `integrated_account:refreshed`, and is the default. */
  events?: Array<("*" | "integrated_account:created" | "integrated_account:refreshed" | "integrated_account:authentication_error" | "integrated_account:reactivated" | "integrated_account:disconnected" | "integrated_account:credential_expiring" | "integrated_account:adopted" | "integrated_account:handed_back" | "integrated_account:moved" | "integrated_account:unusable" | "integrated_account:usable" | "integration:misconfigured" | "integration:recovered" | "integration:unhealthy" | "integration:healthy" | "integration:held" | "integration:released" | "link:denied" | "link:failed" | "link:expired" | "accounts:exported" | "integration:resource_held" | "integration:resources_released" | "link:approval_reported" | "integration:client_secret_expiring" | "integrated_account:unverified" | "integrated_account:reassigned")>
  /** Deliver only the events of this tenant. `*` selects all tenants and the events of integrations. The default is the API key's tenant. */
  tenant?: string
  /** Deliver only the events of these integrations. The default is all integrations. */
  integrations?: Array<string>
  /** With `false`, the webhook gets no events. Events that happen while it is disabled are not delivered later, even if you enable it again. */
  enabled?: boolean
  /** The signing secret: `whsec_` followed by 24 to 64 bytes in base64. By default, grantd generates one. */
  secret?: string
  /** How long the secret that `secret` replaces also signs. The default is `24h`. With `0s`, all older secrets end, even if you send no `secret`. */
  overlap?: string
  /** Accept a secret that is withdrawn, because it was deleted or replaced before. */
  reinstate?: boolean
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  id?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  enabled_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  reason?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  old_secrets_until?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  created_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  updated_at?: unknown
  /** Read-only. It is accepted so that you can send back the answer of a GET. */
  warnings?: unknown
}

/** A node of the cluster. */
export type Node = {
  id: string
  addr: string
  state: ("alive" | "suspect" | "dead" | "joining" | "leaving")
  /** The number of shards that the node leads. */
  shards_owned: number
  /** The node's version of grantd. It is empty if the version is not known. */
  version: string
  /** The number of raft groups that the node cannot lead yet, because its disk is a copy or was restored from a snapshot. */
  catching_up?: number
  /** The node's availability zone, if it names one. */
  zone?: string
  /** True if an operator has drained the node. */
  drained?: boolean
  /** Why the node is unfit to lead and to serve: it is drained, its disk is slow, its clock is wrong, or it cannot reach other nodes or providers. A node that is fit does not have this field. */
  unfit?: ("drained" | "disk" | "clock" | "peers" | "providers")
  /** True if the node is set aside because it is unfit. It then leads no shards, is not ready, and forwards requests to other nodes. An unfit node stays in service while the cluster cannot spare it. */
  set_aside?: boolean
}

/** The progress of a node's removal. */
export type NodeRemoval = {
  id: string
  state: ("leaving" | "removed")
  /** The number of shards that the node still stores. */
  shards_left: number
}

/** What a revocation notice did to one account. */
export type NoticeResult = {
  /** The account, as `tenant/id`. */
  account: string
  /** `revoked` means that the account is now in `needs_reauth`. The other results leave its state as it is. With `already_inactive`, the account was in `needs_reauth` or disconnected before. With `newer`, it was connected after `occurred_at`. With `age_unknown`, grantd cannot tell which came first. */
  result: ("revoked" | "already_inactive" | "newer" | "age_unknown")
}

/** The results of a revocation notice. */
export type NoticeResults = {
  /** The accounts that the notice concerns, in order of tenant and id. */
  accounts: Array<NoticeResult>
}

/** A link or a device authorization that can still connect an account. */
export type OpenLink = {
  /** The id of the link. */
  id: string
  /** The account that the link connects, as `tenant/id`. */
  account: string
  /** The user of the account. */
  user?: string
  /** The id of the integration. */
  integration: string
  /** Whether it is a device authorization. */
  device?: boolean
  /** The API key or person that has made it. Only that key and the keys that may read the audit log get this field. */
  created_by?: string
  /** When the link was made. */
  created_at: string
  /** When the link expires. A person who has begun in time can finish later. */
  expires_at: string
}

/** A company, workspace, site or shop that an account opens. */
export type Organisation = {
  /** The provider's id of the organisation. */
  id: string
  /** The organisation's name, if the provider has told it. */
  name?: string
  /** The base URL of the provider's API for this organisation, if it is known. */
  api_url?: string
  /** Present and true if the provider no longer lists the organisation for the account's grant. */
  removed?: true
}

/** Why an integration is paused. */
export type Pause = {
  /** A text that callers see in the errors that the pause causes. */
  reason?: string
}

/** A request that has not been sent yet. */
export type PlannedChange = {
  /** `keys`, `webhooks` or `integrations`. */
  kind: string
  /** The object's id. For the webhook of a tenant, it is `TENANT/ID`. */
  id: string
  /** What the request does. `update` is the object's PUT. Only keys can be retired, the admin key can only be rotated, and integrations can only be deleted. */
  action: ("delete" | "retire" | "rotate" | "update")
  /** The body of the request, for `rotate` and `update`. */
  fields?: unknown
}

/** The value that the last rotation of an API key replaced. */
export type PreviousKey = {
  /** The end of the overlap, which may have passed. */
  expires_at: string
  /** The last recorded use of that value since the rotation. */
  last_used_at?: string
}

/** An error, as a problem document (RFC 9457). The header `X-Request-Id` identifies the request in grantd's log. */
export type Problem = {
  /** A URI that names the kind of error. */
  type: string
  /** The kind of error, for people. */
  title: string
  /** The HTTP status. */
  status: number
  /** The kind of error, for programs. Later versions can add codes, but no code changes its meaning. */
  code: ("invalid_request" | "invalid_signature" | "unauthorized" | "forbidden" | "wrong_user" | "not_found" | "method_not_allowed" | "needs_reauth" | "disconnected" | "observed" | "narrow_token_refused" | "account_exists" | "other_identity" | "already_connected" | "exchange_failed" | "ambiguous" | "conflict" | "last_node" | "integration_in_use" | "link_expired" | "body_too_large" | "unsupported_media_type" | "too_many_streams" | "too_many_requests" | "internal" | "unreadable_secret" | "provider_unavailable" | "misconfigured" | "no_quorum" | "overloaded" | "unknown_outcome" | "timeout" | "not_ready")
  /** What went wrong and what to do about it, for people. */
  detail: string
  /** Why the account is in `needs_reauth`, or why the provider is unavailable. With `narrow_token_refused`, it is `not_granted`, `too_broad`, `held`, `answer_too_long` or the provider's error code. With `exchange_failed`, it is `code_used`, `not_stored` or an error code of the request to the provider. */
  reason?: string
  /** The field of the request that is wrong, such as `credentials.expires_at`. It is absent if no single field is to blame. */
  field?: string
  /** A confirmed link that connects the account which the request needed. Only an API key with `links:create` and a `confirm_url` gets one. */
  link?: Link
  /** Why the work that the request needs has to wait. It has the values of an account's `wait.cause`, and is absent from other errors. */
  cause?: string
  /** Who waits for the same cause. It has the values of an account's `wait.scope`. */
  scope?: string
  /** The id of the incident that may still bring back an account in `needs_reauth`. While it is present, grantd retries by itself, and the customer need not reconnect yet. */
  incident?: string
  /** With `narrow_token_refused`, the scopes that a connect link should ask for, if they are known. */
  missing?: Narrowing
  /** With `already_connected`, the existing account as `tenant/id`. */
  account?: string
}

/** An entry of the catalogue. If a field is absent, its value is not known and its default applies. */
export type Provider = {
  /** The id by which integrations refer to the entry. It consists of lower-case letters, digits and hyphens. An entry's file must be named after its id, so the entry `zoom` is in `zoom.yaml`. */
  id: string
  /** The name of the provider, as people see it when they connect an account. */
  name: string
  /** What you must supply or do before the entry works, apart from registering an OAuth client. `grantd providers show` and `grantd integrations put` print this list. */
  requirements?: Array<{
    /** The name of the field that must be set before an account can be connected: `scopes`, `redirect_uri_name`, `authorization_params.NAME` or `url_variables.NAME`. grantd refuses to make a connect link while that field has no value. Accounts that exist already keep working. Default: grantd cannot check the requirement, and only shows it. */
    setting?: string
    /** What the operator must do, in whole sentences. */
    text: string
  }>
  /** Rules of the provider that you should know, each in whole sentences. `grantd providers show` and the dashboard display them. */
  notes?: Array<string>
  /** The provider's documentation about authentication. */
  docs_url?: string
  /** The URL of the provider's logo. People's browsers load the picture from there. No built-in entry has a logo. Default: grantd's pages draw a picture from the name. */
  logo_url?: string
  /** How an account is connected. With `consent`, a person consents at the provider, through OAuth. With `values`, a person enters values such as an API key, and every request to the API carries them. With `login`, grantd exchanges the entered values for a token at `token_url`, and does so again whenever the token expires. With `client`, a person enters an OAuth client of their own, and grantd gets tokens with the client credentials grant or `jwt_bearer_grant`. The inputs of such a client are named `client_id`, `client_secret`, `client_key`, `client_certificate` and `subject`. `client_key` is a private key in PEM, or the key file of Google or Box, which also names the client. With `installation`, the customer installs your app at the provider. Default: `consent`. */
  connect_by?: ("consent" | "values" | "installation" | "client" | "login")
  /** Where the entry comes from: grantd itself (`builtin`), the folder `catalog.dir` (`folder`) or the HTTP API (`api`). If several entries have the same id, `api` takes precedence over `folder`, and `folder` over `builtin`. grantd reports this field, and you cannot set it. */
  origin: ("builtin" | "folder" | "api")
  /** The id of an entry from which this entry inherits all fields that it does not set. An entry in a file can extend a built-in entry. An entry that is stored through the HTTP API can extend a built-in entry or an entry in a file. An entry may have the same id as the entry that it extends. Built-in entries cannot use this field. */
  extends?: string
  /** The fields about the API that a built-in entry gained after its first release. An integration or an extending entry that describes the API itself does not inherit them. Late `callback_variables` replace no existing value. In your own entries, this field has no effect. */
  late_api_fields?: Array<string>
  /** What the provider is used for, such as `crm`. */
  categories?: Array<string>
  /** The names of the provider's products that the entry reaches, such as `Gmail`. The dashboard and `grantd providers list --search` find the entry by them. */
  products?: Array<string>
  /** How to register an app at the provider, which scopes it needs, and what can go wrong. The dashboard's form and `grantd providers show` display it. The built-in guides are in [Set-up guides](setup-guides.md). */
  setup_guide?: {
    /** The page at which you begin to register an app. It must begin with `https://`. */
    register_url: string
    /** What to do there, in order. */
    steps: Array<string>
    /** The scopes that every job needs beside its own, such as those that show grantd who has connected. */
    base_scopes?: Array<string>
    /** Common jobs, each with the fewest scopes that it needs. */
    jobs?: Array<{
      /** What the application does, such as `Read mail`. It is unique within the guide. */
      title: string
      /** The scopes that the job needs. */
      scopes: Array<string>
      /** The scopes of other jobs that this job's scopes include. They are left out if both jobs are chosen. */
      replaces?: Array<string>
      /** What else you should know before you choose the job. */
      note?: string
      /** Whether the job is general knowledge that was not checked against a source. */
      unverified?: boolean
    }>
    /** What loses grants or delays a launch. */
    traps?: Array<{
      /** What happens and how to avoid it, in whole sentences. */
      text: string
      /** Whether the text is general knowledge that was not checked against a source. */
      unverified?: boolean
    }>
    /** What the guide is based on, each with the day on which it was read, as in `docs.example.com/apps (2026-11-23)`. */
    sources: Array<string>
  }
  /** The authorization endpoint, where a person gives their consent (RFC 6749 section 3.1). The URL may end with a fragment, such as `#/oauth/authorize`. */
  authorization_url?: string
  /** The token endpoint (RFC 6749 section 3.2). With `connect_by: login`, it is the URL at which grantd logs in. An entry needs either this field or `issuer`, unless it has `connect_by: values`. */
  token_url?: string
  /** The revocation endpoint (RFC 7009). With `connect_by: login`, it is the URL at which grantd logs out. The URL can contain `{client_id}` and `{token}`. */
  revocation_url?: string
  /** The introspection endpoint (RFC 7662), at which grantd can ask whether a token is still valid. */
  introspection_url?: string
  /** The issuer identifier of the authorization server, exactly as the server writes it. grantd compares it with the issuer of ID tokens and callbacks. If the entry has no `token_url`, grantd reads the server's metadata (RFC 8414 or OpenID Connect Discovery) to find the endpoints that the entry leaves out. */
  issuer?: string
  /** The endpoint for pushed authorization requests (RFC 9126). If it is set, grantd sends the parameters of an authorization request there, and the browser carries only a reference to them. */
  pushed_authorization_request_url?: string
  /** The device authorization endpoint (RFC 8628), with which a person can connect an account by typing a code. */
  device_authorization_url?: string
  /** The endpoint that says whose token it is (OpenID Connect Core section 5.3). `userinfo_subject_field` says where its answer has the person's id. */
  userinfo_url?: string
  /** The URL of the authorization server's public keys. */
  jwks_url?: string
  /** The endpoint for dynamic client registration (RFC 7591). */
  registration_url?: string
  /** The token endpoint for OAuth clients that authenticate with a certificate, if the provider has a separate one (RFC 8705 section 5). Default: The value of `token_url`. */
  mtls_token_url?: string
  /** The certificates of private authorities in PEM, which grantd trusts beside the system's. They apply only to the requests of this integration, or of the integrations that use this entry. */
  ca_certificates?: string
  /** The variables that the entry's URLs contain in braces, each with its default value. If the default is empty, the integration, the connect link or the account must supply a value. By default, only the integration may set a variable that stands for a whole host. A default can contain other variables in braces. If an integration or an extending entry sets this field, its variables are merged with the inherited ones. A variable that stands for a whole host, as in `https://{host}/api`, accepts a value with a path, such as `acme.example/store`. No path is accepted if the variable is listed in `url_variable_patterns` or `variable_values`. */
  url_variables?: Record<string, string>
  /** For each variable, a regular expression (RE2) that its whole value must match. You can also give a pattern for a fact of the account. That is required if `api_base_url` begins with the fact, as in `{instance_url}/api`. Default: A value can be any host name, or a part of one. */
  url_variable_patterns?: Record<string, string>
  /** For each variable, the label that a person sees when they are asked for its value. */
  url_variable_titles?: Record<string, string>
  /** The addresses at which the provider's own pages name a variable's value, such as `admin.example.com/store/{shop}`. Write each as a host without `https://`, which the beginning of a path can follow. A person can paste such an address for a variable in a host. An address without a variable names no customer, and is refused. Default: A person can enter the value, or paste an address at one of the hosts in the entry's URLs. */
  console_addresses?: Array<string>
  /** The variables whose values the provider shows with underscores, where its host names have hyphens. grantd takes `1234567_SB1` for `1234567-sb1`. */
  hyphenated_variables?: Array<string>
  /** For each variable that has a fixed set of values, a table of those values. A key of the table is what a person enters or the callback contains, such as `eu`. Its value is what goes into the URL. */
  variable_values?: Record<string, Record<string, string>>
  /** The variables that the provider's callback sets, each with the name of the parameter that holds its value, or an address at the provider that contains the value. Anyone can forge a callback, so each of these variables must be limited by `url_variable_patterns` or `variable_values`. */
  callback_variables?: Record<string, string>
  /** For a variable that follows from an address among the account's facts, a table from the domain of that address to the variable's value, as in `dc: {api.example.eu: eu}`. grantd uses it when tokens are imported with the fact, and neither the import nor the account has the variable. */
  fact_domains?: Record<string, Record<string, string>>
  /** The URL at which the provider's API begins. The proxy appends the path of your request to it. The URL can contain facts of the account in braces. If it begins with a fact, such as `{instance_url}`, `url_variable_patterns` must limit that fact to the provider's hosts. */
  api_base_url?: string
  /** Further base URLs of the API. To reach one of them through the proxy, write the whole URL in place of the path, or send the base URL in the header `Grantd-Base-Url`. */
  api_base_urls?: Array<string>
  /** The URL below which git reaches the provider's repositories. The proxy sends the access token there as the password of the user that `git_users` names. */
  git_url?: string
  /** For each git host that takes a token only from a certain user, the name of that user, as in `bitbucket.org: x-token-auth`. Default: The user that a built-in entry names for the host, or else `oauth2`. */
  git_users?: Record<string, string>
  /** Where a request to the API carries the credential. `X-Api-Key: {token}` is a header, `?api_key={token}` is a query parameter, and `$.key={token}` is a member of the JSON body. If the API needs several of these, write a list, or one text with each of them on a line of its own. Instead of `{token}`, you can write the name of an input in braces. A header whose value has no placeholder is only a default, which your request can replace. If you write a colon or `{token}` after the word `Basic`, as in `Authorization: Basic {username}:{password}`, grantd fills in the values and then encodes everything after that word in Base64. Write `none` for an API that takes no credential. The entry then has `connect_by: values` and no `inputs`, and its accounts are imported without `credentials`. Default: The header `Authorization`. */
  api_credential?: string
  /** Headers that identify your application to the API, such as `Client-Id: "{client_id}"`. A value can contain `{client_id}`, `{client_secret}` and variables. A header is left out if one of these has no value, or if the caller or `api_credential` sets it. Callers can read all headers except those with `{client_secret}`, which grantd sends only to the registered domain of `token_url`, and never with values that customers enter. */
  api_headers?: Record<string, string>
  /** How grantd signs requests, for an API that expects a signature in place of the credential itself. It is an alternative to `api_credential`. */
  request_signature?: {
    /** The kind of signature. `aws4` is AWS Signature Version 4, made with the credentials of a role or with an access key that a person enters. `oauth1` is OAuth 1.0 (RFC 5849) with HMAC-SHA256, and needs the inputs `consumer_key`, `consumer_secret`, `access_token` and `access_token_secret`. */
    scheme: ("aws4" | "oauth1")
    /** The name of the input with the secret key, for `aws4` with an entered access key. */
    key_input?: string
    /** The name of the input with the id of the access key, for `aws4` with an entered access key. */
    key_id_input?: string
    /** The name of the service that `aws4` puts into each signature, such as `s3`. AWS calls it the signing name. Set it if the entry has an `api_base_url`. Default: grantd derives the service and the region from the AWS host that the caller of the proxy names. */
    service?: string
    /** The region that goes with `service`. It can contain variables in braces. Default: `us-east-1`, also if the variables are empty. */
    region?: string
    /** The realm of an `oauth1` signature. It can contain variables in braces. */
    realm?: string
    /** How the realm is spelt. With `upper_snake`, the realm `12-sb1` is sent as `12_SB1`. Default: The realm is sent unchanged. */
    realm_case?: "upper_snake"
    /** The signing names of AWS services whose host has a different name. For example, `email: ses` says that requests to `email.eu-west-1.amazonaws.com` are signed with the name `ses`. grantd knows the names that AWS has published, so you need this only for a new service. */
    services?: Record<string, string>
  }
  /** A short-lived JWT that grantd signs with a key that a person enters, for an API that never receives the key itself. Requests carry the JWT where `api_credential` has `{token}`, or else as a bearer token. */
  request_jwt?: {
    /** The name of the input with the key that signs the JWT. */
    key_input: string
    /** The signature algorithm. Those that begin with `HS` use a shared secret. The others use a private key in PEM that is not encrypted. */
    algorithm: ("HS256" | "HS384" | "HS512" | "RS256" | "RS384" | "RS512" | "PS256" | "ES256" | "ES384" | "ES512" | "EdDSA")
    /** A regular expression (RE2) whose one group finds the key in the entered text, such as `[^:]+:(.+)` for an id and a key that are joined by a colon. Default: The whole text is the key. */
    key_pattern?: string
    /** How the shared secret is encoded. Default: The secret is used as it is written. */
    key_encoding?: ("hex" | "base64")
    /** Members of the header of the JWT besides `alg` and `typ`, such as `kid`. Values are like those of `claims`. */
    header?: Record<string, string>
    /** The claims of the JWT besides `iat` and `exp`, which grantd sets. A value can contain, in braces, the names of inputs and variables. `{public_key_sha256}` is the SHA-256 hash of the public key, in Base64. */
    claims?: Record<string, string>
    /** The names of inputs and variables. grantd converts their values to upper case before it puts them into `header` or `claims`. */
    upper_case?: Array<string>
    /** The time from `iat` to `exp` of the JWT, in seconds. grantd signs a new JWT after half of that time. Default: 300. */
    lifetime_seconds?: number
  }
  /** A query parameter that requests to the API carry beside an OAuth access token: the HMAC-SHA256 of the token under the client secret, in hexadecimal. An integration without a client secret sends none. */
  token_proof?: {
    /** The name of the query parameter that carries the proof, such as `appsecret_proof`. */
    parameter: string
    /** The name of the parameter in which a caller of the proxy can send a token of its own, such as `access_token`. grantd adds no proof to a request that has another token there. */
    token_parameter?: string
    /** Whether grantd sends the proof only after the API has refused a request with an error that names `parameter`. Set it if the proof is optional for some clients, and the API refuses a wrong one. */
    on_demand?: boolean
  }
  /** The values that a person enters to connect an account, in the order in which the form shows them. */
  inputs?: Array<Input>
  /** The provider's page that explains where to find these values. The form links to it. */
  inputs_url?: string
  /** One line that tells a person where to find these values, such as `Settings > API keys`. */
  inputs_help?: string
  /** Where the answer to `facts_request` says when the customer's API key expires. It is a path in the body, or the name of a header. */
  credential_expires_field?: string
  /** Where the answer to `facts_request` lists all scopes of the customer's API key. It is the name of a header, or a path in the body. If the path meets a list, it continues in every element: `access_scopes.handle` finds the `handle` of each element of `access_scopes`. grantd uses the list to find scopes that the key lacks. */
  credential_scopes_field?: string
  /** For each scope, a path below `api_base_url` that needs this scope. If the provider does not list a key's scopes, grantd sends a `GET` to the path. An answer of 401 or 403 means that the key lacks the scope. */
  scope_requests?: Record<string, string>
  /** The names of the cookies in which the answer to a login sets the session, for an API that gives no token in the body. The first cookie is the session itself. The others are sent back if the answer sets them, such as the cookie of a load balancer. The account's token is then the value of the header `Cookie`. */
  session_cookies?: Array<string>
  /** How many times an hour grantd may log in for one account. Default: There is no limit. */
  logins_per_hour?: number
  /** How long the token of a login stays valid without being used. grantd cannot see every use of a token, so it assumes that the token expires this long after the login. If the token is known to expire sooner, the earlier time applies. */
  access_token_idle_seconds?: number
  /** How the provider's client credentials grant (RFC 6749 section 4.4) differs from the standard. */
  client_credentials_grant?: {
    /** The grant type that grantd sends. Default: `client_credentials`. */
    grant_type?: string
    /** Further parameters, which take precedence over `token_params`. A value can contain variables in braces. If one of those is empty, grantd sends none of these parameters. */
    params?: Record<string, string>
    /** Whether the client must sign an assertion for this grant (`private_key_jwt`), whatever `token_auth_method` says. Default: `false`. A client that has a private key, but no secret and no certificate, signs anyway. */
    signed?: boolean
    /** The algorithms that the provider accepts for the assertion. If the key's own is not among them, grantd uses the first that the key can do. Default: The key's own algorithm, which is `RS256` for an RSA key in PEM. */
    algorithms?: Array<("RS256" | "RS384" | "RS512" | "PS256" | "PS384" | "PS512" | "ES256" | "ES384" | "ES512" | "EdDSA")>
    /** The name of the key that signs the assertion (`kid`). It can contain variables in braces. Default: The name in the key's file, or else the key's thumbprint. */
    key_id?: string
    /** Where the request has the scopes: in the `parameter` named `scope`, in the assertion's `claim` of that name, which needs `signed`, or `nowhere` if the provider refuses a request that names any. Default: `parameter`. */
    scopes_in?: ("claim" | "parameter" | "nowhere")
    /** The text between the scopes in the claim. Default: A space. */
    claim_separator?: string
    /** The scopes to request for an account that has none. */
    default_scopes?: Array<string>
  }
  /** How the provider wants the JWT bearer grant (RFC 7523 section 2.1). With `connect_by: client`, this field makes grantd use that grant, with the customer's `client_key`. */
  jwt_bearer_grant?: {
    /** The audience of the assertion. It can contain variables in braces, `{client_id}`, and `{token_host}` for the host of `token_url`. `assertion_audience` takes precedence. Default: The value of `token_url`. */
    audience?: string
    /** The audiences for certain hosts of `token_url`, in place of `audience`. A `*` in a host stands for any text, and the longest host that matches counts. */
    audiences?: Record<string, string>
    /** Further claims. A value can contain variables in braces, `{client_id}`, and `{subject}` for the account's subject. A claim is left out if one of those is empty, so `sub: "{subject}"` sends no `sub` for an account without a subject. The account's own `claims` take precedence. */
    claims?: Record<string, string>
    /** The name of the signing key (`kid`). It can contain variables in braces. Default: The name in the key's file, or else the key's thumbprint. */
    key_id?: string
    /** For how many seconds the assertion is valid. Default: 120. */
    lifetime_seconds?: number
    /** Whether the request also authenticates the OAuth client, as `token_auth_method` says. Default: `false`. Without the field `jwt_bearer_grant`, the client is authenticated if it has a secret or a `token_auth_method`. */
    authenticates_client?: boolean
    /** Where the request has the scopes: in the `claim` or the `parameter` named `scope`, or `nowhere`. Default: In both the claim and the parameter. */
    scopes_in?: ("claim" | "parameter" | "nowhere")
    /** Whether `revocation_url` is not for the tokens of this grant. A disconnect then leaves them to expire. Default: `false`. */
    no_revocation?: boolean
    /** The scopes to request for an account that has none. */
    default_scopes?: Array<string>
  }
  /** The page on which a customer installs your app. Its query can contain `{client_id}`, `{redirect_uri}` and `{scope}`. */
  installation_url?: string
  /** An API call that lists the installations of the person who has just installed the app. Anyone can forge a callback, so grantd accepts an installation only if it is in this list, and if the person also passes `marketplace_administrator`. You can leave both out only if the installation's id is part of `token_url`. */
  installation_check?: {
    /** The URL to call. It can contain `{page}`, which grantd replaces by the page numbers, starting at 1. */
    url: string
    /** The path of the list of installations in the answer. Default: The answer itself is the list. */
    list_path?: string
    /** Identifies the installation in the list. It maps a path in an element to the name of a variable. With `{id: installation}`, grantd looks for the element whose member `id` equals the account's variable `installation`. */
    match: Record<string, string>
    /** The name of each fact to store, with its path in that element. The fact `name` becomes the account's name. */
    fields?: Record<string, string>
    /** The permission that your app needs for the call. If the provider answers with the status 403, the link fails with `app_lacks_permission` and names it. */
    permission?: string
  }
  /** How the app authenticates when it fetches a token for an installation. With `signed_jwt`, it sends a JWT that it signs with the integration's `client_key`, and no parameters other than `refresh_params`. Default: The app authenticates as `token_auth_method` says. */
  refresh_auth?: "signed_jwt"
  /** How long the API may refuse a token that has only just been issued. grantd waits for this time before it hands out a newly fetched token. Default: grantd does not wait. */
  token_settles_seconds?: number
  /** The page on which an administrator approves your OAuth client. Its query can contain `{client_id}`, `{redirect_uri}` and `{scope}`, and grantd adds `state`. Default: grantd offers no approval links. */
  approval_url?: string
  /** Values of variables that `approval_url` does not accept, each with the value that takes its place there. An empty replacement means that such accounts have no administrator, and get no approval link. */
  approval_variable_values?: Record<string, Record<string, string>>
  /** The parameters with which the administrator's browser returns after an approval. Their values are compared without regard to case. An answer that has `error` is never an approval. */
  approval_success_params?: Record<string, string>
  /** The error codes with which the provider says that only an administrator can allow the request. A code is compared with `error`, and with the number at the start of `error_description`, as in `AADSTS90094: …`. */
  approval_required_errors?: Array<string>
  /** The error codes that an approval may fix, but that do not prove that it is needed. They are compared in the same way. A refusal such as `access_denied` counts as one without being listed. */
  approval_possible_errors?: Array<string>
  /** How the provider starts an install at the integration's own callback address. With `redirect`, a request without a code is sent on to the provider's consent at once, with a state. With `code`, grantd exchanges a code that comes without a state. Default: An install cannot start at the provider. */
  marketplace_starts?: Array<("redirect" | "code")>
  /** How the provider signs the requests of an install. With `query_hmac_sha256`, the parameter `hmac` is the hexadecimal HMAC-SHA256 of the other parameters, sorted by name, under the client secret. The parameter `timestamp` must be within 90 seconds of the node's clock. Default: The requests are not signed. */
  marketplace_signature?: "query_hmac_sha256"
  /** The name of each variable that a signed request supplies, with its parameter. The value can be the whole host name. */
  marketplace_variables?: Record<string, string>
  /** The parameter with the provider's page to which the browser must go back. A request without a code goes there with a state, in place of `authorization_url`. After a claim, that page is the `return_url`. */
  marketplace_return_parameter?: string
  /** A regular expression that the whole origin of that page must match. */
  marketplace_return_origins?: string
  /** How grantd finds out whether a person administers the account on which the app is installed. One of these checks must pass, both for a link and for an install that starts at the provider. An entry with `installation_check` connects no account without this field. */
  marketplace_administrator?: Array<{
    /** The path of a `GET` request with the person's token, below `api_base_url`. It can contain facts of `installation_check` in braces. Default: grantd sends no request. The paths of `match` then begin with `access_token.` for a claim of the person's token, or with `installation.` for the element that `installation_check` has found. If all those paths have values, grantd tries no later check. */
    path?: string
    /** The path of a list in the answer. One of its elements must match. Default: The answer itself must match. */
    list_path?: string
    /** The value that the answer must have at each path, or that a list there must contain. A value can be such a fact in braces, and `|` separates alternatives. */
    match: Record<string, string>
    /** The permission that your app needs for the request. If the provider answers with the status 403, or leaves the paths of `match` empty in all elements of the list, the link fails with `app_lacks_permission` and names it. Default: The status 403 means that the person is no administrator. */
    permission?: string
  }>
  /** Whether grantd revokes the grant of an install that nobody has claimed. Set it only if a revocation does not uninstall the app. Default: grantd only destroys the tokens. */
  marketplace_revokes_unclaimed?: boolean
  /** How long an install can be claimed. Default: One day. */
  marketplace_claim_seconds?: number
  /** How the OAuth client authenticates at the token endpoint. The values are those of RFC 7591 section 2, apart from `aws4_hmac_sha256`, which signs the request with AWS Signature Version 4. With `connect_by: login`, only that value has an effect. Any other login carries just `token_params` and `token_headers`. Default: `client_secret_basic` if the integration has a client secret, `private_key_jwt` if it has only a private key, and otherwise `none`. If the metadata of `issuer` offer only `client_secret_post`, grantd uses that. */
  token_auth_method?: ("client_secret_basic" | "client_secret_post" | "client_secret_jwt" | "private_key_jwt" | "tls_client_auth" | "self_signed_tls_client_auth" | "none" | "aws4_hmac_sha256")
  /** Whether the provider requires mutual TLS in addition to `token_auth_method`. grantd then presents the integration's client certificate even with `private_key_jwt`, and uses the provider's separate endpoints for mutual TLS, such as `mtls_token_url`. */
  mutual_tls?: boolean
  /** The header that carries the client secret, for a provider that supports none of the methods of `token_auth_method`. An example is `Authorization: Basic {client_secret}:`. grantd then sends nothing else to identify the OAuth client. */
  client_credential?: string
  /** The audience (`aud`) of the JWTs that the OAuth client signs (RFC 7523 section 3). Default: grantd tries three values in turn until the server accepts one: `issuer`, the URL to which it sends the request, and `token_url`. */
  assertion_audience?: string
  /** The issuer (`iss`) of the JWTs that the OAuth client signs. The value `{redirect_host}` stands for the host of the integration's redirect URI. Default: The client id. */
  assertion_issuer?: string
  /** Whether the provider names its issuer in every callback (RFC 9207). If this is `true`, grantd refuses a callback that does not. Default: `false`. */
  authorization_response_iss?: boolean
  /** Whether the provider binds tokens to a key of the OAuth client (DPoP, RFC 9449). grantd requests such tokens only if the value is `required`, because every request that uses one must be signed. Default: Tokens are not bound to a key. */
  dpop?: ("required" | "supported")
  /** Whether the provider supports PKCE (RFC 7636). grantd uses PKCE unless the value is `unsupported`. Use that value for a provider that refuses the parameters of PKCE. Default: grantd uses PKCE, because a server that does not know the parameters must ignore them. */
  pkce?: ("required" | "supported" | "unsupported")
  /** Whether the provider refuses PKCE from an OAuth client that has a secret. Default: `false`. */
  pkce_only_without_secret?: boolean
  /** The character between scopes, in requests and in answers. Default: A space. */
  scope_separator?: string
  /** The scopes that give access to everything that a person has at the provider, or to all of their mail, files or code. `grantd scopes` points them out. */
  broad_scopes?: Array<string>
  /** The parts of the API that each scope gives access to, which `grantd scopes` uses to find unused scopes. Write each part as a host and the beginning of a path, and separate the parts by spaces, as in `files.read: api.example.com/files api.example.com/search`. A `*` in a scope stands for any text, so `files.*` covers `files.read` and `files.write`. List a scope only if you know all of its parts. Otherwise a scope that is in use may be reported as unused. */
  scope_areas?: Record<string, string>
  /** The scopes that grantd requests if neither the integration nor the connect link names any. */
  default_scopes?: Array<string>
  /** The scopes without which the provider issues no refresh token, such as `offline_access`. grantd adds them to the other scopes of a consent. If there are no others, see `keeps_default_scopes`. */
  scopes_for_refresh?: Array<string>
  /** Whether a consent for `scopes_for_refresh` alone grants everything that a consent without scopes would. If this is `true`, grantd requests those scopes even if there are no others. Otherwise it requests none, so that the provider applies its defaults, and warns you when you save an integration without scopes. Default: `false`. */
  keeps_default_scopes?: boolean
  /** The scopes without which the provider does not say who has consented, such as `openid`. grantd adds them to the other scopes of a consent, so that it can refuse another person at a reconnect. Name only scopes that every client may ask for. A link fails with `scopes_not_granted` if the person grants nothing but the added scopes. */
  scopes_for_identity?: Array<string>
  /** The prefixes of scopes that the provider refuses to combine with others. grantd does not add `scopes_for_identity` to a consent that has such a scope. */
  exclusive_scopes?: Array<string>
  /** The scopes that the provider no longer accepts. Links and refreshes leave them out, even if the integration or the account has them. */
  retired_scopes?: Array<string>
  /** The name of the parameter that carries the scopes in an authorization request, such as `user_scope`. Default: `scope`. */
  scope_parameter?: string
  /** A further character that separates scopes in the provider's answers, besides a space and `scope_separator`. */
  answer_scope_separator?: string
  /** The scopes that the provider grants under a different name than the one that was requested. Each key is the name in requests, and its value is the name in answers. A `*` stands for the same text in the key and in its value. For example, `read_*: write_*` says that a request for `read_orders` can be granted as `write_orders`. */
  scopes_returned_as?: Record<string, string>
  /** The scopes that the provider grants without ever listing them in its answers, such as `offline_access`. grantd does not report them as missing. */
  scopes_not_returned?: Array<string>
  /** Whether the provider keeps the scopes of a person's first consent when they consent again, without saying so in its answer. grantd then lists a further scope as granted only if the token or its introspection has it. Default: `false`. */
  keeps_first_scopes?: boolean
  /** The resource indicators (RFC 8707) that grantd sends with every authorization request and token request. If `narrow_by` has `resource`, a token request names only one of them. */
  resources?: Array<string>
  /** How the parameters of a token request are encoded in its body. Default: `form`. */
  token_body_format?: ("form" | "json")
  /** Parameters that grantd adds to every authorization request, such as `access_type: offline`. They cannot replace the parameters that the protocol sets. If an OpenID Connect server without a built-in entry withholds the refresh token for `offline_access`, a link asks again with `prompt: consent`, except at Microsoft. Any `prompt` here, even an empty one, turns that off. */
  authorization_params?: Record<string, string>
  /** Parameters that grantd adds to every token request. With `connect_by: client` or `connect_by: login`, a value can name inputs in braces. Only a login can have the parameters that OAuth itself sets, such as `grant_type`, `scope` and `assertion`. In a login with a JSON body, dots in a name create nested objects. */
  token_params?: Record<string, string>
  /** The name of the parameter that carries the client id in an authorization request. Default: The value of `client_id_parameter`. */
  authorization_client_id_parameter?: string
  /** The value of `response_type` in an authorization request, for a provider that has its own name for the authorization code flow. Default: `code`. */
  response_type?: string
  /** The name of the parameter that carries the client id, in all requests. Default: `client_id`. */
  client_id_parameter?: string
  /** The name of the parameter that carries the client secret. Default: `client_secret`. */
  client_secret_parameter?: string
  /** The name of the parameter that carries the grant type in a token request. Default: `grant_type`. */
  grant_type_parameter?: string
  /** The name of the parameter that carries the authorization code in the code exchange. Default: `code`. */
  code_parameter?: string
  /** The name of the parameter in which the provider's callback delivers the authorization code. Default: `code`. */
  callback_code_parameter?: string
  /** The name under which you have registered the redirect URI, for a provider that expects this name in the parameter `redirect_uri`. eBay calls it the RuName. Default: grantd sends the redirect URI itself. */
  redirect_uri_name?: string
  /** The grant type that grantd sends in the code exchange. Default: `authorization_code`. */
  exchange_grant_type?: string
  /** Parameters that grantd adds only to the code exchange. They take precedence over `token_params`. */
  exchange_params?: Record<string, string>
  /** The parameters of the provider's callback that grantd repeats in the code exchange, such as `context`. One that the callback lacks is left out. `token_params` and `exchange_params` take precedence. */
  exchange_callback_params?: Array<string>
  /** The HTTP method of token requests. With `GET`, all parameters are in the URL, including secrets. Default: `POST`. */
  token_request_method?: ("POST" | "GET")
  /** Headers that grantd adds to token requests, to revocations and to `facts_request`. With `connect_by: client` or `connect_by: login`, a value can name inputs in braces. A header that names an input is left out of revocations and of `facts_request`. */
  token_headers?: Record<string, string>
  /** Parameters that grantd adds to every refresh request. They take precedence over `token_params`. For a provider that wants the integration's redirect URI in a refresh, write `redirect_uri: "{redirect_uri}"`. With `{optional_redirect_uri}` instead, grantd repeats a refused refresh without the parameter. */
  refresh_params?: Record<string, string>
  /** What happens to a refresh token when it is used. With `rotating`, the provider returns a new refresh token and the used one stops working. With `static`, the refresh token stays valid. With `none`, the provider issues no refresh tokens. Default: grantd assumes `rotating`, because a used refresh token that is sent again can cost the grant. */
  refresh_rotation?: ("rotating" | "static" | "none")
  /** How long the provider still accepts a refresh token after it has been used. If the answer to a refresh is lost, grantd can safely send the same refresh token again within this time. Default: 0. */
  refresh_reuse_grace_seconds?: number
  /** What stops working if a used refresh token is sent again after the grace period. With `token`, the provider only refuses that token. With `grant`, it revokes all tokens of the same authorization. With `person`, it revokes every authorization that the person has given to your OAuth client. Default: `grant`. */
  refresh_reuse_ends?: ("token" | "grant" | "person")
  /** Whether the previous access token stops working when grantd gets a new one. Answers with a token then have `replaces_at`, and `min_ttl` counts to that time. Default: `false`. */
  refresh_ends_access_token?: boolean
  /** How long before an access token expires the provider begins to accept a refresh. grantd schedules no refresh before that, and returns the current token even if it does not last for `min_ttl`. If the provider demands a minimum age instead, subtract that age from the token's lifetime. Default: The provider accepts a refresh at any time. */
  refresh_window_seconds?: number
  /** How long an account must go unused before it rests. grantd refreshes a resting account only about once a day, and its next caller waits for one refresh. This is the operator's choice, so no built-in entry sets it. Default: The node's setting `refresh.rest_after`. */
  rest_after_seconds?: number
  /** The URL to which grantd sends refresh requests. Default: The value of `token_url`. */
  refresh_url?: string
  /** The HTTP method of refresh requests. Default: The value of `token_request_method`. */
  refresh_request_method?: ("POST" | "GET")
  /** The grant type that grantd sends in a refresh request. Default: `refresh_token`. */
  refresh_grant_type?: string
  /** The grant type that exchanges a refresh token for a new one, for a provider at which an ordinary refresh does not extend the grant. A refresh uses it, together with the integration's redirect URI, if the refresh token expires within ten days or at an unknown time. If the provider refuses that, grantd sends an ordinary refresh. */
  refresh_exchange_grant_type?: string
  /** Which scopes each refresh request lists: those that the account was `granted`, or those that were `requested` for it. If grantd does not know them, as after an import, it lists those of the integration. At Microsoft Entra ID it lists none in that case, because Entra revokes the grant if a refresh asks for a scope that the person never approved. Default: `granted` at Microsoft Entra ID. Elsewhere, a refresh request lists no scopes. */
  refresh_scope?: ("granted" | "requested")
  /** The name of the parameter that carries the refresh token. Default: `refresh_token`. */
  refresh_token_parameter?: string
  /** Whether the provider issues no refresh tokens and expects the current access token in a refresh request instead. An access token that you import is then refreshed too. An expired token cannot be refreshed, so grantd refreshes long before the expiry. Default: `false`. */
  refresh_with_access_token?: boolean
  /** How grantd asks for a narrow token. With `scope`, it lists fewer scopes (RFC 6749 section 6). With `resource`, it names one of `resources` (RFC 8707), and the default token is for the first of them. You can combine these two. With `scope_prefix`, each scope begins with its resource, as at Microsoft, and the default token is for the resource of the first scope. With `permissions`, it names the permissions and repositories of an installation, as at GitHub. Set this field only if such a request leaves the grant and its other access tokens as they are. Some servers narrow the new refresh token too, and the other scopes are then lost. Default: grantd refuses requests for narrow tokens. */
  narrow_by?: Array<("scope" | "resource" | "scope_prefix" | "permissions")>
  /** With `narrow_by: [scope_prefix]`, the resource of the scopes that have no prefix. */
  unprefixed_resource?: string
  /** For each resource whose API is not at the resource's own URL, the URL at which its API begins. The proxy uses it to choose the token for a request. */
  resource_urls?: Record<string, string>
  /** The resources whose APIs accept each other's tokens, such as Power BI and Fabric. */
  equivalent_resources?: Array<string>
  /** The provider's domains below which each customer has a resource of their own, such as `sharepoint.com`. If an account has a scope of such a resource, that resource is an address of the account's API. */
  resource_domains?: Array<string>
  /** The scopes that the provider adds to every token. grantd hands out a narrow token that has them although they were not asked for. The same goes for `scopes_for_refresh`. */
  implicit_scopes?: Array<string>
  /** How long an access token is valid. grantd uses this value only if the token answer states no lifetime. Default: The setting `refresh.assumed_lifetime`. */
  access_token_lifetime_seconds?: number
  /** Whether access tokens expire. Set it to `false` for a provider whose access tokens never expire although refresh tokens come with them. grantd then does not refresh them ahead of time. Default: `true`. */
  access_token_expires?: boolean
  /** How long a refresh token is valid. The time counts from when the refresh token was issued, unless `refresh_token_lifetime_fixed` is set. */
  refresh_token_lifetime_seconds?: number
  /** Whether the lifetime of refresh tokens counts from the person's consent. If this is `true`, a refresh does not extend the grant, and the person must connect again when it expires. Default: `false`. */
  refresh_token_lifetime_fixed?: boolean
  /** How long a refresh token stays valid without being used. grantd refreshes an account early enough to keep its refresh token from expiring in this way. */
  refresh_token_idle_seconds?: number
  /** Whether a customer, or whoever runs the server, can shorten the time for which an unused refresh token stays valid. An account then rests only if the provider's answers state when its refresh token expires, and the entry assumes no lifetime of its own. An integration or an extending entry turns this field off by setting `refresh_token_idle_seconds`. Default: `false`. */
  refresh_token_idle_varies?: boolean
  /** How the provider issues a grant for a token that your application [hands over](../connect/exchange.md), such as the session token of an embedded app. The request also has `token_params`. Default: grantd exchanges only authorization codes. */
  subject_token_grant?: {
    /** The grant type. Default: `urn:ietf:params:oauth:grant-type:token-exchange` (RFC 8693). */
    grant_type?: string
    /** The parameter that carries the token. Default: `subject_token`. */
    token_parameter?: string
    /** Further parameters, such as `subject_token_type`. */
    params?: Record<string, string>
    /** Whether the request lists the scopes. */
    sends_scopes?: boolean
    /** How grantd verifies the token first. With `HS256`, it must be a JWT that is signed with the client secret, has the client id as its audience, and has not expired. Default: Only the provider verifies the token. */
    signature?: "HS256"
    /** The claims of a verified token that name the account at the provider. Each value has one variable in braces, as in `dest: "https://{shop}.example.com"`. An account refuses a token with another value of that variable. */
    claims?: Record<string, string>
  }
  /** The URL at which grantd exchanges a short-lived token for a long-lived one, directly after the code exchange. The field needs `extension_grant_type`. */
  extension_url?: string
  /** The grant type that grantd sends to `extension_url`. In all other respects, that request looks like a refresh request. */
  extension_grant_type?: string
  /** Some providers exchange a non-expiring access token for an expiring one by RFC 8693. This field is the URN that identifies the non-expiring kind of token in that exchange. grantd exchanges such a token when you import it. */
  endless_token_type?: string
  /** The URL at which the provider exchanges a non-expiring token for an expiring one, if it does not follow RFC 8693. The field needs `endless_token_parameter`. */
  endless_token_url?: string
  /** The name of the parameter that carries the non-expiring token in a request to `endless_token_url`. */
  endless_token_parameter?: string
  /** The path of the object that holds the tokens, for a provider that nests them in its answer. Default: The tokens are at the top of the answer. */
  token_path?: string
  /** The path of the access token. Default: `access_token`. */
  access_token_field?: string
  /** The path of the refresh token. Default: `refresh_token`. */
  refresh_token_field?: string
  /** The path of the access token's lifetime, or of the time at which it expires. Default: `expires_in`. */
  expires_in_field?: string
  /** The path of the refresh token's lifetime, or of the time at which it expires. If both tokens expire together, name the path of the access token's lifetime. grantd then refreshes long before the expiry. Default: grantd tries the usual names, such as `refresh_token_expires_in`. */
  refresh_expires_in_field?: string
  /** The path of the granted scopes. Default: `scope`. */
  scope_field?: string
  /** The path of the token type. Default: `token_type`. */
  token_type_field?: string
  /** How to read the value at `expires_in_field`. With `seconds` or `milliseconds`, it is a lifetime. With `timestamp` or `timestamp_ms`, it is the time of expiry in seconds or milliseconds since 1970. With `datetime`, it is the time of expiry as a date and time, as in RFC 3339. Default: `seconds`. */
  expires_in_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms" | "datetime")
  /** How to read the value at `refresh_expires_in_field`. The values mean the same as for `expires_in_unit`. Default: The value of `expires_in_unit`. */
  refresh_expires_in_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms" | "datetime")
  /** Whether the provider's token answers state the access token's lifetime. If they do not, set `access_token_lifetime_seconds`. */
  expires_in_returned?: boolean
  /** Whether the provider's ID tokens repeat the nonce of the authorization request, as OpenID Connect requires. If this is `false`, grantd sends no nonce. Default: `true`. */
  nonce_returned?: boolean
  /** Where grantd finds the permanent id of the person or company that holds the credential. With OAuth, this is a path in the token answer. With a customer's API key, it is a path in the answer to `facts_request`. With a login, grantd looks first in the answer to the login, and then in the answer to `facts_request`. grantd uses the id to notice that a different person is reconnecting an account. If it takes several values to identify the holder, such as a person and a company, separate their paths by spaces. Separate alternatives by `|`, as in `team.id|enterprise.id`, and the first one that is present is used. In place of a path, you can write the name of one of the account's facts in braces, such as `{team_id}`. */
  subject_field?: string
  /** The path of the holder's permanent id in the answer of `userinfo_url`. Several paths and alternatives are written as in `subject_field`. Default: `sub`. */
  userinfo_subject_field?: string
  /** The values that `subject_field` or `userinfo_subject_field` had in earlier versions of the entry. grantd needs them to recognise the holders of accounts that were connected at that time. */
  former_subject_fields?: Array<string>
  /** To whom a grant belongs. With `organisation`, a colleague may reconnect the account, so grantd does not look for a person in access tokens or by introspection. The entry's own fields and ID tokens still count. Default: `person`. */
  grant_holder?: ("person" | "organisation")
  /** Why the entry does not say where to find the holder of a grant, in whole sentences. */
  no_subject?: string
  /** The facts that grantd takes from the provider's callback. Each key is the name of a fact, and its value is the name of the parameter that holds the fact. */
  callback_facts?: Record<string, string>
  /** The facts that grantd takes from a token answer. Each key is the name of a fact, and its value is the path of the fact in the answer. For a claim whose name is a URL, write the last segment of that URL, as in `id_token.webapi_url`. */
  facts?: Record<string, string>
  /** An API call that grantd makes when an account is connected, to learn facts that the token answer does not contain. grantd makes it later for an account that lacks them, such as an imported or a machine account. With `connect_by: values`, it is also the call with which grantd checks a customer's API key. If you leave it out, such keys are saved unchecked. */
  facts_request?: {
    /** The URL to call. If the call only names the holder or an organisation, the URL can contain the account's facts like `api_base_url`, and grantd sends the token as `api_credential` says. */
    url: string
    /** The path of a list whose elements hold the facts. If the list has several elements, each fact is one text with their values separated by commas, such as `12,34`. Default: grantd reads the facts from the whole answer, which can be one object or a list. */
    list_path?: string
    /** The name of each fact, with its path in the answer or in an element of the list. The fact `name` becomes the account's name. The map can be empty if the call only checks entered values, or names the holder or an organisation. */
    fields: Record<string, string>
    /** Selects the elements that belong to this grant, if the list also has those of other grants. It compares the elements with facts that the account already has, for example from the token answer. With `{authEventId: authentication_event_id}`, grantd selects the elements whose member `authEventId` equals the account's fact `authentication_event_id`. If no element matches and the list has only one, grantd takes that one, unless it is an organisation of another tenant's account. */
    match?: Record<string, string>
    /** Leaves out the elements that belong to the provider's other products. With `{product: bc3}`, grantd ignores the elements whose member `product` has another value. An account that has such an organisation keeps it until it is reconnected. */
    only?: Record<string, string>
    /** A JSON document that grantd sends with `POST`. Write it as text, in quotes. In the document, the value `"{token}"` stands for the customer's API key. Default: The request is a `GET`. */
    body?: string
    /** The HTTP statuses besides 2xx with which the API answers a valid key. */
    good_statuses?: Array<number>
  }
  /** Where grantd finds the provider's permanent id of the person who holds the credential. Default: The id that `userinfo_subject_field`, an ID token or `subject_field` names, in this order. With `grant_holder: organisation`, `subject_field` does not count. */
  holder_id?: Array<string>
  /** Where grantd finds the holder's name. Default: The claims `name`, `given_name` with `family_name`, or `preferred_username`, of the ID token or of the answer of `userinfo_url`. */
  holder_name?: Array<string>
  /** Where grantd finds the holder's e-mail address. Default: The claim `email` of the ID token or of the answer of `userinfo_url`. */
  holder_email?: Array<string>
  /** Where grantd finds the id of an organisation that the credential opens. If `facts_request` returns a list, each of its elements is an organisation. Anyone can forge a callback, so a fact from `callback_facts` counts only if it is in the URL of `facts_request` and that request succeeds. */
  organisation_id?: Array<string>
  /** Where grantd finds the name of that organisation. */
  organisation_name?: Array<string>
  /** Where grantd finds the id of the connection between the grant and that organisation, for `organisation_disconnect_url`. */
  organisation_connection?: Array<string>
  /** The URL below which a `DELETE` removes one organisation from a grant. grantd appends a slash and the id of the connection. It sends the request when an account is disconnected and its grant stays for other accounts. */
  organisation_disconnect_url?: string
  /** Headers that name the organisation in a request to the API. Each value is the name of a fact. The proxy and the clients add a header if the account's fact has exactly one value, and your request does not have that header. */
  organisation_headers?: Record<string, string>
  /** Where the URL of a request to the API names an organisation. The proxy refuses an API key without `tokens:read` an organisation that the account lacks, there and in `organisation_headers`. The entry needs `organisation_id`. A pattern is a parameter of the query, such as `?account={id}`, or a path that ends with the id, such as `/v2/accounts/{id}`. `*` stands for one segment. A path that does not begin with `/` counts at the first place where it occurs. If the API has another id for the organisation, name its path in the answer to `facts_request`, as in `{element.uuid}`, or in `{id|element.uuid}` for either. Default: The place at which a base URL has the fact that `organisation_id` names. */
  organisation_patterns?: Array<string>
  /** A person consents for their whole login, which opens every organisation in the list of `facts_request`. A link for a new account then does not ask which of several are meant. Until somebody names them, an API key with `tokens:read` reaches all of them, and other keys reach none. */
  consent_covers_login?: boolean
  /** Why grantd cannot learn the name or the address of the holder or of an organisation, in whole sentences. */
  no_profile?: string
  /** With `true`, grantd stores only the ids of holders and organisations, and erases the names and e-mail addresses that it has stored before. Default: `false`. */
  omit_names?: boolean
  /** Whether the provider gives a person a different id for each OAuth client, which OpenID Connect calls a pairwise subject. When an account moves to another client, grantd then does not take a different id for a different person. Default: `false`. */
  pairwise_subjects?: boolean
  /** The parameter of the authorization request that preselects a person by e-mail address at a reconnect. Default: `login_hint` if the request has the scope `openid`, and otherwise none. */
  login_hint_parameter?: string
  /** The parameter of the authorization request that preselects an organisation by its id at a reconnect. */
  organisation_hint_parameter?: string
  /** The parameters of the authorization request that let a person who is signed in choose another account. A value for `prompt` is added to the one in `authorization_params`. Default: `{prompt: login}` if the request has the scope `openid`, and otherwise none. */
  account_chooser_params?: Record<string, string>
  /** For a variable whose value can have a second name at the provider, the fact that holds that name. A notice of revocation with only this variable also finds the accounts that have its value in that fact, or as the id of an organisation. For a part of a host name, both must be the whole host name. */
  variable_aliases?: Record<string, string>
  /** Secrets that the answer to a consent has besides the tokens. Each key is a name, and its value is the path of the secret in the answer. grantd seals them, and returns them only together with the account's token. */
  answer_secrets?: Record<string, string>
  /** The error codes with which the provider says that a grant or a customer's API key no longer works. List only codes that RFC 6749 section 5.2 does not have, or that the provider uses with a different meaning. If an answer also matches another list, `transient_errors` takes precedence, then `misconfigured_errors`, and this list comes last. */
  terminal_errors?: Array<string>
  /** The error codes with which the provider says that the same request may succeed later. */
  transient_errors?: Array<string>
  /** The error codes with which the provider says that your OAuth client is set up wrongly, for example that its client secret is wrong. */
  misconfigured_errors?: Array<string>
  /** The path of the error code, from the top of the answer. Default: `error`. */
  error_field?: string
  /** The path of the error message, for a provider whose message says more than its code. grantd compares the message with the lists of errors as if it were a code. At the token endpoint, a listed text of three or more words also matches a part of the message. */
  error_description_field?: string
  /** The path of a member that says whether the request succeeded. If its value is not `ok_value`, the answer is an error, even if the HTTP status is 200. */
  ok_field?: string
  /** The value of `ok_field` that means success. Default: `true`. */
  ok_value?: string
  /** The class of failure for each HTTP status that the provider uses in an unusual way, as in `"403": transient`. A standard error code in the answer takes precedence, and an answer that is a web page never counts as `terminal`. */
  error_statuses?: Record<string, ("terminal" | "transient" | "misconfigured" | "unrecognised")>
  /** How the provider's API reports errors, for an API that does not use status 401 in the usual way. The members `refused`, `forbidden`, `limited`, `unavailable` and `misconfigured` are lists. Each element is an error code, or an HTTP status written as `http_440`. These lists never apply to the token endpoint. The codes in the entry's `terminal_errors` count as `refused` too. The manual's page on the catalogue says which other fields apply to the API. */
  api_errors?: {
    /** The path of the error code in the API's answers. In XML, it is the name of the element. Default: `error_field`. grantd also looks at common members such as `error`, `code` and `type`. */
    code_field?: string
    /** The path of the error message, which grantd compares with the lists as if it were a code. Default: `error_description_field`. */
    message_field?: string
    /** The path of a member that says whether the request succeeded. Default: The entry's `ok_field`. */
    ok_field?: string
    /** The value of that member that means success. Default: `true`. */
    ok_value?: string
    /** Whether the API also reports errors with a status of success. `ok_field` implies it. */
    with_200?: boolean
    /** The codes and statuses that mean that the credential does not work. */
    refused?: Array<string>
    /** The codes and statuses that mean that the credential lacks the right to the request. */
    forbidden?: Array<string>
    /** The codes and statuses that mean that a quota or a rate limit is reached. */
    limited?: Array<string>
    /** The codes and statuses that mean that the provider is failing. */
    unavailable?: Array<string>
    /** The codes and statuses that mean that a secret of the integration is wrong, and not the customer's. */
    misconfigured?: Array<string>
  }
  /** The header in which the provider says how long to wait before the next request. grantd reads it in addition to `Retry-After`. */
  retry_after_header?: string
  /** How to read a number in `Retry-After` or in `retry_after_header`. With `seconds` or `milliseconds`, it is the time to wait. With `timestamp` or `timestamp_ms`, it is the end of the wait in seconds or milliseconds since 1970. Default: `seconds`. */
  retry_after_unit?: ("seconds" | "milliseconds" | "timestamp" | "timestamp_ms")
  /** How many requests the token endpoint accepts from one OAuth client. grantd paces its refreshes to stay within these limits. */
  rate_limit?: {
    /** The average number of requests a second. It can be a fraction. */
    requests_per_second?: number
    /** How many requests may be sent in quick succession before the average applies. */
    burst?: number
    /** How many requests may wait for an answer at the same time. */
    concurrency?: number
  }
  /** How many valid tokens one person can have with one OAuth client before the provider revokes the oldest. grantd warns when a person's accounts reach this number. With `1`, grantd also expects each consent to invalidate the earlier tokens of the same person or shop. An account that has those tokens gets the new ones, or is checked at the provider. If it cannot be checked, it changes to `needs_reauth`, unless the consent has returned the same token. A consent that would take them for another account is refused, unless the integration's `on_transfer` is `allow`. */
  token_cap?: number
  /** The provider's page on which a person can remove an app's access, or a page that explains how to do that. */
  grants_page_url?: string
  /** The HTTP method of a revocation request. Default: `POST`. */
  revocation_method?: ("POST" | "GET" | "DELETE")
  /** How a revocation request is authenticated. With `client`, the OAuth client authenticates as it does at the token endpoint. With `basic`, it uses HTTP Basic, and with `signed_jwt` a JWT that it signs with the integration's `client_key`. With `bearer`, the token that is being revoked authenticates the request. With `none`, the request is not authenticated. Default: `client`. */
  revocation_auth?: ("client" | "basic" | "bearer" | "none" | "signed_jwt")
  /** The header that authenticates a revocation request, if no value of `revocation_auth` fits. It contains `{token}` or `{client_secret}`, as in `X-Api-Key: {token}`. */
  revocation_credential?: string
  /** The name of the parameter that carries the token in a revocation request. Default: `token`. */
  revocation_token_parameter?: string
  /** The kind of token that the revocation endpoint accepts, if it accepts only one kind. With `access_token` and `revocation_revokes: token`, the refresh token counts as revoked only if `refresh_ends_access_token` is set. Default: The endpoint accepts both kinds. */
  revocation_takes?: ("access_token" | "refresh_token")
  /** Parameters that grantd adds to a revocation request. A value can be `{client_id}`, `{client_secret}` or a fact of the account in braces. If a value is a fact, that fact identifies the grant, and grantd sends no token. */
  revocation_params?: Record<string, string>
  /** How the parameters of a revocation request are encoded in its body. Default: `form`. */
  revocation_body_format?: ("form" | "json")
  /** How far a revocation reaches. With `token`, it revokes the token and those that were issued with it. With `grant`, it revokes all tokens that the person has given to your OAuth client, which can include those of other accounts. So here `grant` means all of the person's consents together, and not just the one behind this account. Default: Not known. grantd spares a shared grant, and revokes the spared tokens when its last account leaves. */
  revocation_revokes?: ("grant" | "token")
  /** With `true` and `revocation_revokes: token`, grantd revokes a grant a minute after a reconnect has replaced it, or a link has refused its person. Set it only if every consent makes a grant of its own. Some servers, such as oidc-provider, issue different tokens under one grant for each browser, and the revocation would invalidate the new tokens. Default: `false`. grantd revokes such grants when the account is disconnected. */
  revoke_replaced_grants?: boolean
  /** A regular expression (RE2) for client ids, for a provider at which a revocation also affects the person's grants to related OAuth clients. Two OAuth clients are related if the first group of the expression matches the same text in both ids. For example, Google's client ids begin with the number of their project, so its entry has `([0-9]+)[-.].+`. When you disconnect an account, grantd then takes into account that the revocation would also affect the person's accounts at related OAuth clients. */
  revocation_clients?: string
  /** The integration's secret with which the provider signs its webhooks. Default: `signing_secret`. */
  webhook_secret?: ("signing_secret" | "client_secret")
  /** The ways in which the provider signs a webhook, the strongest first. grantd verifies the first one that a message has, and no other. */
  webhook_signatures?: Array<{
    /** The header that carries the signature. */
    header: string
    /** Further headers, with the values that a message must have for this signature to apply. */
    when_headers?: Record<string, string>
    /** `hmac_sha256` uses the secret as its key. `sha256` hashes a text that contains the secret. `basic` is HTTP Basic authentication with the client id and the secret, which signs nothing. */
    algorithm: ("hmac_sha256" | "sha256" | "basic")
    /** The text that is signed. It must contain `{body}`, and can contain `{timestamp}`, `{method}`, `{url}` and `{secret}`. */
    text?: string
    /** The characters whose percent-encoding is undone in `{url}`. */
    unescape_in_url?: string
    /** How the signature is written. Default: `hex`. */
    encoding?: ("hex" | "base64")
    /** What precedes the signature in the header, such as `sha256=`. */
    prefix?: string
    /** The header with `{timestamp}`, in seconds or milliseconds since 1970. grantd refuses a message whose timestamp is more than five minutes from its own clock. */
    timestamp_header?: string
  }>
  /** What a verified message means. The first rule whose conditions hold applies. Without one, the message names no account. */
  webhook_messages?: Array<{
    /** Sources, each with the value that it must have. The value `{client_id}` stands for the integration's client id. */
    when?: Record<string, string>
    /** The accounts that the message concerns. An account must fit one element of the list. An element is skipped if the message has no value for one of its sources. */
    accounts?: Array<{
      /** The source of the id of the accounts' holder. */
      holder_id?: string
      /** The source of the id of an organisation that the accounts open. */
      organisation_id?: string
      /** The source of the id that `subject_field` or `userinfo_subject_field` names. Like those fields, it can have several parts, separated by spaces. */
      subject?: string
      /** Names of facts, each with its source. */
      facts?: Record<string, string>
      /** Names of variables, each with its source. */
      variables?: Record<string, string>
    }>
    /** Marks the message as an uninstall notice. The value is its name in the history of accounts. */
    notice?: string
    /** The source of the time of the uninstall. Only if the signature covers this time and the accounts' ids does the notice invalidate accounts. Otherwise it causes a check at the provider. */
    occurred_at?: string
    /** The members of the JSON object with which the application must answer a challenge, each with its source. */
    reply?: Record<string, string>
    /** Further members of that object. Each is the HMAC-SHA256 of its source under the secret, in hex. */
    signed_reply?: Record<string, string>
  }>
  /** Whether the provider sends its uninstall notice as a `DELETE` request to the redirect URI. grantd then receives that notice itself. Default: `false`. */
  webhook_at_callback?: boolean
  /** Says when the provider shuts down the API or the kind of key that the entry describes. */
  ends?: {
    /** The last day on which it works, such as `2027-04-30`. */
    date: string
    /** The id of the entry to use instead. */
    replaced_by?: string
  }
  /** Says that the provider is closing the API or the kind of key to new users. It needs `from` or `note`. If the provider has also named a last day for existing users, put that into `ends`. */
  closing?: {
    /** The first day on which new users are refused, such as `2026-01-01`. */
    from?: string
    /** What the provider has announced, in words. Use it if there is no date for `from`, for example because the provider names only a release of its product. */
    note?: string
    /** The id of the entry to use instead. */
    replaced_by?: string
  }
  /** How far a built-in entry is proved: it was written from `documents`, is also tested against published `answers`, or also connects to an `emulator`. grantd reports this field, and you cannot set it. */
  proof?: ("documents" | "answers" | "emulator")
  /** What `proof` means for this entry, in words for people. grantd reports this field, and you cannot set it. */
  proof_summary?: string
  /** Whether the entry rests on a single source and may be outdated. Default: `false`. */
  unverified: boolean
  /** The names of the fields that are unverified, if the rest of the entry is verified. */
  unverified_fields?: Array<string>
  /** The pages and repositories on which the entry is based, each with the day on which it was read, as in `docs.example.com/oauth (2026-11-23)`. Built-in entries must have this field. */
  sources?: Array<string>
  /** Where the values of individual fields were read. It maps the name of a field to a source, which is written as in `sources`. Despite its name, this field has nothing to do with the facts of an account. For a built-in entry, grantd also reports here how reliable each source is: `documentation`, `library`, `repositories` or `unconfirmed`. The HTTP API leaves this field out of lists of providers. */
  fact_sources?: Record<string, string>
}

/** A page of catalogue entries. */
export type ProviderList = {
  /** The entries. */
  providers: Array<Provider>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A request that a provider has sent to your application, exactly as it arrived. */
export type ProviderWebhook = {
  /** The bytes of the request's body, in standard Base64 with padding. The body can have at most 4 MiB. */
  body_base64: string
  /** The request's headers. The case of their names does not matter. */
  headers: Record<string, string>
  /** The request's method. It is needed only if the provider signs it, and is `POST` by default. */
  method?: string
  /** The whole URL that the provider has called, with its query. It is needed only if the provider signs it, as HubSpot does. */
  url?: string
}

/** An error that only proxied requests can get. It has the same fields as Problem. */
export type ProxyProblem = {
  type: string
  title: string
  status: number
  code: ("outside_policy" | "too_many_requests" | "api_unreachable" | "token_refused" | "api_timeout")
  detail: string
  reason?: string
}

/** A report of a refused token. */
export type RefreshRequest = {
  /** The generation of the token that the provider refused. grantd refreshes only if that is still the newest generation. */
  stale_generation?: number
}

/** An account after a refresh. It has all fields of an account, and the newest token in the field `token`. That field is absent if the API key lacks the permission `tokens:read`, or if grantd could not read the token after the refresh. */
export type RefreshedAccount = Account & {
  token?: Token
}

/** Something that is left of a deleted tenant or user. */
export type Remainder = {
  /** One of `files`, `audit_log`, `providers`, `scheduled_backups`, `backups`, `events` and `deletion_record`. */
  where: string
  /** A description for people. */
  what: string
  /** When it will be gone. It is null if grantd knows no such time. */
  until: (string | null)
}

/** The deliveries to send again. Choose exactly one of `delivery`, `parked`, `pending`, or a period. */
export type Replay = {
  /** The id of one delivery. */
  delivery?: string
  /** The start of the period in which the events happened. */
  from?: string
  /** The end of that period, which is not included. */
  to?: string
  /** With `true`, send all parked deliveries. */
  parked?: boolean
  /** With `true`, send all deliveries that are waiting for their next attempt. */
  pending?: boolean
}

/** The result of a replay. */
export type Replayed = {
  /** The number of deliveries that will be sent again. */
  replayed: number
  /** True if there were too many deliveries for one call. Repeat the call when these have been delivered. */
  more: boolean
}

/** Says whether an account in `needs_reauth` can be tried again with its stored credential. Only the calls that get, list or retry accounts return it. */
export type Retry = {
  /** `pending` means that a retry is scheduled, and the provider has not judged it yet. An account with the reason `unrecognised_refusal` is never `pending`, because grantd keeps trying it anyway. */
  state: ("possible" | "pending" | "impossible")
  /** Tells people why a retry is impossible. */
  detail?: string
}

/** Counts the accounts that one call has selected for a retry. */
export type RetryCounts = {
  /** How many accounts have got a retry, or would get one without `dry_run`. */
  scheduled: number
  /** How many accounts were waiting for a retry already. */
  pending: number
  /** How many accounts cannot be tried. */
  impossible: number
  /** Counts the accounts that cannot be tried, by a text that tells people why. */
  obstacles?: Record<string, number>
  /** It is empty unless the selection was too large for the time of one request. In that case, repeat the call with this value as `cursor`, and add up the numbers. */
  next_cursor: string
}

/** How one scope is granted and used. */
export type ReviewedScope = {
  name: string
  /** Whether the integration asks for the scope today. Links can ask for other scopes. */
  requested: boolean
  /** The number of accounts for which the scope was requested. */
  accounts: number
  /** The number of accounts that have the scope. */
  granted: number
  /** The number of accounts for which the scope was requested and not granted. */
  refused: number
  /** The number of accounts for which the API refused a request because the scope was missing. */
  needed: number
  /** Whether the scope gives access to everything in an account, or to all of its mail, files or code. */
  broad: boolean
  /** `used` or `unused` says whether a part of the API that needs the scope was called in the last 30 days. It is `unknown` if the catalogue does not know those parts, or if grantd has recorded less than 30 days. */
  use: string
}

/** A mass revocation and its progress. */
export type Revocation = {
  id: string
  /** The selected tenant. It is empty if all tenants are selected. */
  tenant: string
  /** The selected integration. It is empty if all integrations are selected. */
  integration: string
  /** In the stage `disconnecting`, grantd disconnects the accounts. In `revoking`, it asks the providers to revoke the grants. The last stage is `done`. */
  stage: string
  /** The number of selected accounts that are disconnected by now. */
  accounts: number
  /** The number of grants with each outcome. */
  grants: Record<string, number>
  asked_at: string
  /** The id of the API key that made the request. */
  asked_by: string
  done_at: (string | null)
  /** True if the same request with `once` still returns this revocation. */
  open?: boolean
  /** Why revocations of the selected grants fail or wait. Only a GET returns this field, until the stage is `done`. It leaves out the shards whose leaders have not answered in time. */
  delays?: Array<RevocationDelay>
}

/** The last request for a revocation that has failed. */
export type RevocationAnswer = {
  /** When the request failed. */
  at?: string
  /** The provider's HTTP status. It is absent if there was no answer. */
  status?: number
  /** An error code of the provider or of grantd, such as `invalid_client`. */
  code?: string
}

/** An integration's pending revocations that fail or wait for the same reason. */
export type RevocationDelay = {
  /** The integration's id. */
  integration: string
  /** `request_failed`, `refresh_under_way`, `person_unknown`, `unidentified_account`, `holders_unknown` or `organisations`. Later versions can add values. */
  reason: string
  last_answer?: RevocationAnswer
  /** The number of revocations. */
  count: number
  /** The account of the oldest revocation, as `tenant/id`. It need not exist if the grant came from a link. */
  account?: string
  /** When the oldest revocation began. */
  since?: string
  /** When grantd will give up the oldest revocation, and destroy its tokens. */
  deadline?: string
  /** What to do, for people. */
  advice?: string
}

/** A list of mass revocations, the newest first. */
export type RevocationList = {
  revocations: Array<Revocation>
}

/** A provider's notice that a grant was revoked. Send either `account`, or `integration` with at least one of `facts`, `variables`, `subject`, `holder_id` and `organisation_id`. */
export type RevocationNotice = {
  /** The one account that the notice concerns, as `tenant/id`. */
  account?: string
  /** The integration whose accounts are searched. */
  integration?: string
  /** Limits the search to one tenant. */
  tenant?: string
  /** Facts that the accounts have. The values must match exactly. */
  facts?: Record<string, string>
  /** Variables that the accounts have. Case does not matter for a part of a host name. */
  variables?: Record<string, string>
  /** The provider's id of the holder of the grant, such as `sub` in OpenID Connect. The holder is usually the person who consented, but can be an organisation. */
  subject?: string
  /** The `id` of the accounts' holder. */
  holder_id?: string
  /** The `id` of an organisation that the accounts open. Case does not matter. */
  organisation_id?: string
  /** The provider's time of the event, in RFC 3339 or as seconds since 1970. Accounts that were connected later stay active. */
  occurred_at: (string | number)
  /** The provider's name for the event, such as app_uninstalled. It is kept in the account's history. */
  reason?: string
}

/** What has become of each grant in a mass revocation. */
export type RevocationReport = {
  /** The revocation's id. */
  revocation: string
  /** The selected tenant. It is empty if all tenants are selected. */
  tenant: string
  /** The selected integration. It is empty if all integrations are selected. */
  integration: string
  asked_at: string
  made_at: string
  grants: Array<RevokedGrant>
  /** The number of grants with each outcome. */
  totals: Record<string, number>
  /** The number of the accounts' other grants with each outcome. These are grants that were replaced or refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of accounts, which may have had further grants before grantd counted them. */
  other_grants?: Record<string, number>
  /** The grants of links, exchanges and installs that never got an account. `other_grants` includes their counts. */
  grants_without_account?: Array<GrantsWithoutAccount>
  /** The accounts that have left the selected integration, and whose earlier grants may still be valid. The revocation does not disconnect them. `other_grants` includes their counts. */
  moved_accounts?: Array<MovedAccount>
}

/** What has become of one account's grant. */
export type RevokedGrant = {
  /** The account, as `tenant/id`. */
  account: string
  integration: string
  provider: string
  /** `pending`: grantd is still asking the provider, for up to a day. `revoked`: the provider revoked the grant. `refused`: the provider refused, or did not answer for a day. `no_way`: the provider offers no revocation. `ended`: there was nothing left to revoke. `kept`: the grant was left valid by an earlier disconnect or, if `reason` is `credentials_replaced`, the account got a new credential before the revocation reached it. `unknown`: the account was reconnected, and its history does not go back far enough. */
  outcome: string
  /** A code of the provider or of grantd. */
  reason?: string
  at: (string | null)
  /** A page of the provider on which the customer can revoke the grant. */
  help_url?: string
  /** The number of the account's other grants with each outcome. These are grants that were replaced or refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of accounts, which may have had further grants before grantd counted them. */
  other_grants?: Record<string, number>
}

/** A step of the move to another key-encryption key. Send one of the two fields. */
export type Rewrap = {
  /** The URI of the new key, in the form of the setting `seal.kek`. */
  to?: string
  /** With `true`, only the newest key opens the data from now on. */
  finish?: boolean
}

/** The key-encryption keys that open the data. */
export type Rewrapped = {
  /** The id of the answering node. */
  node: string
  /** The URIs of the keys, newest first. */
  keys: Array<string>
}

/** A request for a new signing secret. */
export type Rotation = {
  /** How long grantd also signs with the old secret, such as `24h`. The maximum is 30 days, and `0s` retires the old secret at once. */
  overlap?: string
  /** The new secret. By default, grantd generates one. */
  secret?: string
  /** Accept a secret that is withdrawn, because it was deleted or replaced before. */
  reinstate?: boolean
}

/** A page of the review of scopes. */
export type ScopeReview = {
  /** The integrations in order of id. The first page lists all of them, and later pages list only those of their own accounts. */
  integrations: Array<IntegrationScopes>
  /** The number of accounts that this page covers. */
  accounts: number
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A sealing key. */
export type SealKey = {
  /** The key's tenant. `~system` stands for secrets that belong to no tenant, such as client secrets. */
  tenant: string
  id: number
  /** A key in the state `next` is about to become primary. The primary key seals new secrets. `due` is a primary key that is about to be replaced. An old key only opens what it sealed earlier. */
  state: ("next" | "primary" | "due" | "old")
  /** When the key was created. It is null if that is not known. */
  made_at: (string | null)
  /** The number of stored values that are sealed with this key. */
  values: number
  /** The earliest time at which an old key is destroyed. If it is null, the key is destroyed as soon as no value uses it. */
  kept_until: (string | null)
}

/** A page of sealing keys. */
export type SealKeyList = {
  keys: Array<SealKey>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
  /** Nodes that have not reported which keys they use. grantd keeps old keys until these nodes report or are removed. */
  away: Array<string>
}

/** The sealing keys to replace. */
export type SealRotation = {
  /** A tenant, `*` for all tenants, or `~system` for secrets that belong to no tenant. */
  tenant: string
}

/** A session for a customer's browser. */
export type Session = {
  /** The session key. Put it into the attribute `session` of the web component. */
  key: string
  /** When the session stops working. */
  expires_at: (string | null)
  /** Hints about possible mistakes in the request, such as an integration that does not exist. */
  warnings?: Array<string>
}

/** Has the code that a browser has brought to the `page_url` of a session. */
export type SessionConfirmation = {
  /** The value of the query parameter `grantd_code`. */
  code: string
}

/** A page of the set-up. */
export type Setup = {
  /** The objects, in order of kind and id. */
  objects: Array<SetupObject>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** A field that differs. A secret has neither value. */
export type SetupChange = {
  /** The name of the field. */
  field: string
  /** The stored value. */
  stored?: unknown
  /** The declared value. */
  declared?: unknown
}

/** A catalogue entry, an integration, a webhook or an API key. */
export type SetupObject = {
  /** The kind of the object. */
  kind: ("providers" | "integrations" | "webhooks" | "keys")
  /** The object's id. For the webhook of a tenant, it is `TENANT/ID`. */
  id: string
  /** The body of the object's PUT. */
  fields: Record<string, unknown>
  /** The secret fields that have a stored value. */
  secrets?: Array<string>
}

/** What would make the stored objects equal to the declared ones. */
export type SetupPlan = {
  /** The steps, in the order in which to take them. */
  steps: Array<SetupStep>
}

/** The plan for one object. */
export type SetupStep = {
  /** The kind of the object. */
  kind: ("providers" | "integrations" | "webhooks" | "keys")
  /** The object's id. For the webhook of a tenant, it is `TENANT/ID`. */
  id: string
  /** What to do. With `prune`, an object that is `left_over` would be deleted. */
  action: ("create" | "update" | "delete" | "unchanged" | "left_over")
  /** The fields that differ. */
  changes?: Array<SetupChange>
  /** The set that manages the object now. */
  set?: string
  /** The `ETag` of the integration that was compared. */
  version?: string
  /** The integrations whose accounts may stop working. */
  endangers?: Array<string>
  /** What else the step ends or leaves. */
  effects?: Array<Effect>
  /** Why the step would be refused. */
  problem?: string
}

/** A shard and the nodes that store it. */
export type Shard = {
  /** The shard's number, counted from 0. */
  id: number
  /** The id of the node that leads the shard. It is empty while the shard has no leader. */
  owner: string
  /** The leader's raft term. */
  term: number
  replicas: Array<string>
  /** For each replica that lags, the number of log entries that it has yet to apply. Nodes that did not answer are left out. */
  behind?: Record<string, number>
}

/** The cluster's signature of a document. */
export type Signature = {
  /** The Ed25519 public key, in base64. */
  public_key: string
  /** The Ed25519ph signature (RFC 8032) of the document without white space, in base64. */
  value: string
}

/** A public key with which the cluster's signatures can be verified. */
export type SigningKey = {
  /** The Ed25519 public key, in base64. */
  public_key: string
  made_at: string
  /** When the key was replaced. It is null for the current key. */
  replaced_at: (string | null)
}

/** The cluster's public signing keys. */
export type SigningKeyList = {
  keys: Array<SigningKey>
  /** True if the cluster was restored from a backup and does not contact providers yet. See `POST /v1/takeover`. */
  quiet?: boolean
  /** An id of the cluster's last takeover, if there was one. It distinguishes a restored cluster from its original, which has the same keys. */
  takeover?: number
}

export type Status = {
  status: string
}

/** The result of a takeover. */
export type Takeover = {
  /** True if the cluster was already contacting providers, so that nothing has changed. */
  already: boolean
  /** The nodes of the original cluster that did not answer. They must never be started again. */
  silent: Array<string>
  /** Nodes of the original cluster that are running although this cluster has taken over. Stop them, because their refreshes invalidate this cluster's tokens. */
  running?: Array<string>
  /** Those of the silent nodes that turned out to be running, and were told to exit. */
  ended?: Array<string>
  /** True if this cluster will tell nodes of the original cluster to exit when they start again, provided that it can reach them. A single node cannot do that. */
  called: boolean
}

/** A customer. */
export type Tenant = {
  /** Your application's id of the customer. */
  id: string
  /** What people call the customer. It is empty if the tenant has no name. */
  name: string
  /** True while the tenant is being deleted. */
  deleting?: boolean
  accounts?: TenantAccounts
}

/** The numbers of a tenant's accounts that the API key sees. Only a list with `count=true` has them. */
export type TenantAccounts = {
  /** The number of active accounts. */
  active: number
  /** The number of accounts that need reauthorization. */
  needs_reauth: number
  /** True if the tenant has more accounts than were counted. grantd counts at most 1,000. */
  more?: boolean
}

/** The deletion of a tenant, or of one of its users, and its progress. */
export type TenantDeletion = {
  tenant: string
  /** The user, if only one user of the tenant is deleted. */
  user?: string
  /** In the stage `disconnecting`, grantd disconnects the accounts. In `revoking`, it asks the providers to revoke the grants. In `removing`, it deletes what is left. The last stage is `done`. */
  stage: string
  /** The number of selected accounts that are disconnected by now. */
  accounts: number
  /** The number of grants with each outcome. */
  grants: Record<string, number>
  asked_at: string
  /** The id of the API key that made the request. */
  asked_by: string
  done_at: (string | null)
  /** The number of the accounts' other grants with each outcome. These are grants that were replaced or refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of accounts, which may have had further grants before grantd counted them. */
  other_grants?: Record<string, number>
  /** Where a grant may still be valid, so that the customer can remove your app there. The list is complete when the deletion is done. It is absent if a release before 1.5.0 has done the deletion. */
  unrevoked?: Array<UnrevokedIntegration>
  /** What is left, and until when. It is absent until the deletion is done. */
  remains?: Array<Remainder>
  /** Why revocations of the selected grants fail or wait. Only a GET returns this field, until the stage is `done`. It leaves out the shards whose leaders have not answered in time. A key that does not see all accounts gets no delay that depends on who else holds a grant. */
  delays?: Array<RevocationDelay>
}

/** A page of tenants. */
export type TenantList = {
  /** The tenants. */
  tenants: Array<Tenant>
  /** The number of tenants on all pages. */
  total: number
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** The credential to send to the provider. The type `oauth2` always has `access_token`, `token_type`, `expires_at` and `scopes`. The type `api_key` has `api_key`, `basic` has `username` and `password`, and `values` has `values`. */
export type Token = {
  /** Further secrets that came with the account's consent, such as `incoming_webhook_url` at Slack. They have the names of `answer_secrets` in the provider's entry. A narrow token has none. */
  secrets?: Record<string, string>
  api_errors?: APIErrors
  details?: TokenDetails
} & ({
  type: "oauth2"
  /** The token. */
  access_token: string
  /** Usually `Bearer`, or `DPoP` for a token that is bound to a key. Most APIs expect this word before the token in the header `Authorization`. It is `N_A` if the token is a set of cookies or a JSON object. If the provider's entry has `api_credential`, that field says where the token goes. */
  token_type: string
  /** When the token expires. It is null if the token never expires, or if the time is not known. */
  expires_at: (string | null)
  /** The scopes that the provider granted. */
  scopes: Array<string>
  /** The number of this credential. Send it as `stale_generation` if the provider refuses the credential. */
  generation: number
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
  /** The value for the header `DPoP`, if you sent `dpop_method` and `dpop_url`. */
  dpop_proof?: string
  /** When grantd plans a refresh that ends this token. It is in the past if that refresh is late or under way. It is present only if the provider's entry has `refresh_ends_access_token`. */
  replaces_at?: string
  /** What a narrow token was asked for, including the limits of the API key. It is absent from the default token. */
  narrowing?: Narrowing
} | {
  type: "api_key"
  /** The key. */
  api_key: string
  /** The number of this credential. Send it as `stale_generation` if the provider refuses the credential. */
  generation: number
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
} | {
  type: "basic"
  /** The user name. */
  username: string
  /** The password. */
  password: string
  /** The number of this credential. Send it as `stale_generation` if the provider refuses the credential. */
  generation: number
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
} | {
  type: "values"
  /** The secret values, by the names of the inputs in the provider's catalogue entry. */
  values: Record<string, string>
  /** The number of this credential. Send it as `stale_generation` if the provider refuses the credential. */
  generation: number
  /** Present and true if the shard's leader could not be reached, and another node answered from its own copy. The leader may have newer data. */
  replica?: true
})

/** The headers and query parameters that each request to the provider's API needs. */
export type TokenAttachment = {
  /** The headers that carry the credential. They are secret. */
  headers: Record<string, string>
  /** The query parameters that carry the credential. They are secret, and not yet percent-encoded. */
  query?: Record<string, string>
  /** Headers with fixed values, such as the version of the API. Set each one unless your request has its own value. */
  default_headers?: Record<string, string>
  /** Query parameters with fixed values. Set each one unless your request has its own value. */
  default_query?: Record<string, string>
}

/** What you need in order to use a token at the provider's API. It has either `attach` or `proxy_only`. */
export type TokenDetails = {
  /** For how many whole seconds the token is still valid. Unlike `expires_at`, it does not depend on your clock. It is absent if the token has no known expiry. */
  expires_in?: number
  /** The whole seconds until `replaces_at`, if the token has that field. */
  replaces_in?: number
  /** The id of the account's integration. */
  integration: string
  /** The provider's id in the catalogue, or `custom`. */
  provider: string
  /** What the provider has said about the account, such as `instance_url`. */
  facts: Record<string, string>
  /** The account's values for variables in the provider's addresses. */
  variables: Record<string, string>
  /** The base URLs of the provider's API for this account. Send the credential only to addresses below them. The list is empty if grantd knows none. */
  api_base_urls: Array<string>
  attach?: TokenAttachment
  /** Why only the proxy can put the credential on a request: `signature`, `dpop`, `body`, `integration_secret` or `unknown`. Later versions can add reasons. */
  proxy_only?: string
  /** It is `true` for an API key or a password that grantd checks with the provider after a report. A successful check discards the report. Otherwise the field is absent. It can change, so read it just before you report. */
  checkable?: boolean
}

/** The entries of the audit log in which one key has done the same to one object. */
export type TracedAction = {
  /** The id of the key. */
  by: string
  /** The method and the path, as in the audit log. */
  request: string
  /** An account as `tenant/id`, or the id of another object. */
  object?: string
  /** The time of the first entry. */
  first_at: string
  /** The time of the last entry. */
  last_at: string
}

/** An API key, a webhook or an open link. */
export type TracedObject = {
  /** `keys`, `webhooks` or `links`. */
  kind: string
  /** The object's id, or `tenant/id` for the webhook of a tenant. */
  id: string
  /** A description for people. */
  detail: string
  /** The key that has made the object, or has given it its secret or URL. */
  by: string
  /** When that key did so. */
  at: string
  /** Whether this is the calling key. */
  caller?: boolean
}

/** An integration with a grant that may have outlived a deletion. */
export type UnrevokedIntegration = {
  /** The integration's id. A tenant's own integration is deleted with the tenant. */
  integration: string
  /** The provider's id in the catalogue, or `custom`. It is empty if it is no longer known. */
  provider: string
  /** The provider's page on which a person can remove an app's access, if it is known. */
  help_url?: string
}

/** Says that callers cannot use an active account, or a part of it. */
export type Unusable = {
  /** `organisation_removed`: the provider no longer lists an organisation of the account. `token_refused`: the provider refuses the token of one resource, and issues others. `no_organisation`: the proxy refuses API keys without `tokens:read`, because the account has no organisation. `calls_failing`: all proxied calls keep failing. Later versions can add causes. */
  cause: string
  /** When the account became unusable. */
  since: (string | null)
  /** `reconnect`: send the customer a connect link. `check_provider`: somebody has to look at the account at the provider, for example at its plan, its permissions or its server. Later versions can add remedies. */
  remedy: string
  /** For `token_refused`, the resource whose token is refused. */
  resource?: string
}

/** What grantd has read from a provider's webhook whose signature is right. */
export type VerifiedWebhook = {
  /** The accounts that the message concerns and the API key sees, in order of tenant and id. */
  accounts: Array<WebhookAccount>
  /** Whether the signature covers all values by which the accounts were selected. If it does not, whoever has a copy of the message can send it again in the name of another account. */
  accounts_signed: boolean
  /** Set if the message may concern further accounts, to which nothing was applied. grantd lists at most 1,000. */
  truncated?: true
  /** When the provider signed the message. It is absent if the signature covers no time, so that the message may be a replay of any age. */
  signed_at?: string
  /** The name of the uninstall notice that the message claims to be, such as `app_uninstalled`. It is absent for other messages. Only an account's `result` says whether the notice was believed. */
  notice?: string
  /** The answer to a challenge, with which a provider tests your URL. If it is present, send it as JSON with the status 200. */
  reply?: Record<string, string>
}

/** Says which work for an account is delayed, why, and until when. It is absent if nothing waits, and in the answers of a replica. */
export type Wait = {
  /** What waits: a `refresh`, the `check` of a credential that grantd cannot replace, or the handling of its `expiry`. Later versions can add kinds. */
  work: string
  /** Why it waits: `quiet`, `paused`, `observed`, `misconfigured`, `held`, `circuit_open`, `retry_after`, `queued`, `slow_provider`, `overloaded`, `backoff`, `login_limit`, `in_flight`, `outcome_unknown`, `restored`, `unconfirmed` or `clock_jump`. Later versions can add causes. */
  cause: string
  /** Who waits for the same cause: the `account`, the integration's accounts of the same `tenant` or at the same `host`, the `integration`, the `node` or the `cluster`. Later versions can add scopes. */
  scope?: string
  /** The time for which the next try is now scheduled. It is absent if that is not known, for example because only a person can end the wait. */
  until?: string
}

/** An endpoint to which grantd sends events. */
export type Webhook = {
  /** The webhook's id, which is unique within its tenant. */
  id: string
  /** The tenant whose events are delivered, or `*` for all tenants. */
  tenant: string
  /** Where grantd posts the events. */
  url: string
  /** The types of events that are delivered. */
  events: Array<string>
  /** The integrations whose events are delivered. `*` stands for all of them. */
  integrations: Array<string>
  /** Whether grantd delivers events. */
  enabled: boolean
  /** When the webhook was created or last enabled. If that is after `created_at`, it has missed any events that happened while it was disabled. */
  enabled_at: (string | null)
  /** Why grantd itself disabled the webhook, which it does when the receiver answers 410. */
  reason: string
  /** For each earlier secret that grantd still signs with, the time at which it stops doing so. */
  old_secrets_until: Array<string>
  /** When the webhook was created. */
  created_at: (string | null)
  /** When the webhook last changed. */
  updated_at: (string | null)
  /** Hints about possible mistakes in the request, such as an integration that does not exist. */
  warnings?: Array<string>
  /** The signing secret. Only the answer that creates the webhook has it. */
  secret?: string
}

/** An account that a provider's webhook concerns. */
export type WebhookAccount = {
  /** The account, as `tenant/id`. */
  account: string
  /** The account's state after the message. */
  state: ("active" | "needs_reauth" | "disconnected")
  /** The values in the message that have selected the account, by names such as `organisation_id` and `facts.hub_id`. */
  matched: Record<string, string>
  /** What an uninstall notice did to the account. `revoked`, `already_inactive` and `newer` are as for a revocation notice. With `checking`, grantd asks the provider whether the grant still works. With `not_checked`, it cannot ask, so have the provider send the notice again. The field is absent for other messages. */
  result?: ("revoked" | "already_inactive" | "newer" | "checking" | "not_checked")
}

/** What the event in a webhook message concerns. */
export type WebhookData = {
  /** The account's tenant. It is absent for events of an integration. */
  tenant?: string
  /** The account, as `tenant/id`. */
  account?: string
  /** The account's display name, if it has one. */
  account_name?: string
  /** The account's user, if it has one. */
  user?: string
  /** The account's labels, if it has any. An event about a link has the link's labels. */
  labels?: Record<string, string>
  holder?: Holder
  /** The organisations that the account opens. Only events about its connection have them. */
  organisations?: Array<Organisation>
  /** The integration's id. */
  integration?: string
  /** A code of the provider or of grantd that says why the event happened. */
  reason?: string
  /** The account's generation after the event. */
  generation?: number
  /** The provider's own explanation of a refusal, as one line of plain text without secrets. It is meant for people, and programs should look at `reason`. */
  provider_message?: string
  /** For `integrated_account:unusable`, the `remedy` of the account's field `unusable`. */
  remedy?: string
  /** For `integrated_account:unusable`, the resource whose token is refused, if that is the cause. */
  resource?: string
  /** For `link:denied` and `link:failed`, a link that the person can forward to an administrator, if an approval may help. */
  approval_url?: string
  /** With `approval_url`, whether the provider has said that the person needs an approval. */
  approval_required?: boolean
  /** The id of the incident in which the account was refused or has come back, if there is one. */
  incident?: string
  /** The account's state after the event, if the event's type determines it. */
  state?: ("active" | "needs_reauth" | "disconnected")
}

/** A page of webhooks. */
export type WebhookList = {
  /** The webhooks. */
  webhooks: Array<Webhook>
  /** Send this as `cursor` to get the next page. It is empty on the last page. */
  next_cursor: string
}

/** The body of a message that grantd posts to a webhook. */
export type WebhookMessage = {
  /** The type of the event, or `webhook:test` for a test message. Later versions can add types. */
  type: string
  /** When the event happened. */
  timestamp: string
  data: WebhookData
}

/** How the deliveries to one webhook are going. */
export type WebhookStatus = {
  id: string
  /** The webhook's tenant, or `*` if it is for all tenants. */
  tenant: string
  pending: number
  parked: number
  /** When deliveries began to fail. It is absent if they succeed. */
  failing_since?: string
  /** Why the last attempt failed, such as HTTP 502. */
  reason?: string
  /** When the receiver last accepted a delivery, if the nodes remember one. */
  delivered_at?: string
  /** When the last test message was sent to the present URL, if the nodes remember one. */
  tested_at?: string
  /** Why that test failed. It is absent if the receiver accepted the message. */
  test_failure?: string
}

/** How the receiver answered a test message. */
export type WebhookTest = {
  /** Whether the receiver answered with a 2xx status. */
  delivered: boolean
  /** The receiver's status, or 0 if it did not answer. */
  http_status: number
  /** How long the attempt took, in milliseconds. */
  latency_ms: number
  /** The first 1 KiB of the receiver's answer, without control characters. */
  answer: string
  /** Why there was no answer. */
  error: string
}

/** A webhook, with its secret if that is new. */
export type WebhookWithSecret = {
  /** The webhook's id, which is unique within its tenant. */
  id: string
  /** The tenant whose events are delivered, or `*` for all tenants. */
  tenant?: string
  /** Where grantd posts the events. */
  url?: string
  /** The types of events that are delivered. */
  events?: Array<string>
  /** The integrations whose events are delivered. `*` stands for all of them. */
  integrations?: Array<string>
  /** Whether grantd delivers events. */
  enabled?: boolean
  /** When the webhook was created or last enabled. If that is after `created_at`, it has missed any events that happened while it was disabled. */
  enabled_at?: (string | null)
  /** Why grantd itself disabled the webhook, which it does when the receiver answers 410. */
  reason?: string
  /** For each earlier secret that grantd still signs with, the time at which it stops doing so. */
  old_secrets_until?: Array<string>
  /** When the webhook was created. */
  created_at?: (string | null)
  /** When the webhook last changed. */
  updated_at?: (string | null)
  /** Hints about possible mistakes in the request, such as an integration that does not exist. */
  warnings?: Array<string>
  /** The signing secret. grantd does not show it again. */
  secret: string
}
