import type * as api from './api.gen.js'
import type { CallOptions, Connection, Fetch } from './connection.js'
import { directFetch } from './direct.js'
import { changed } from './evidence.js'
import { snakeCase, type Fields } from './fields.js'
import { JsforceSession, type JsforceConfig } from './jsforce.js'
import { checkNarrowing, type Narrowing } from './narrow.js'
import { exceptDataUrls } from './outgoing.js'
import { proxyFetch } from './proxy.js'
import { hide } from './secret.js'
import { slackAdapter, type SlackAdapter } from './slack.js'
import { milliseconds, type Duration } from './time.js'
import { accessTokenOf, TokenCache, type Token } from './tokens.js'
import { awsProvider, graphMiddleware, withBuffer, type AwsCredentials, type GraphMiddleware } from './vendors.js'
import { pointXeroAt } from './xero.js'

export interface AccountOptions {
  /** How long a cached token must still be valid to be used without asking grantd. The default is `'30s'`. */
  minTtl?: Duration
  /** How long a token is used without asking grantd, even if it is valid for longer. The default is `'5m'`. */
  maxAge?: Duration
  /** Further base URLs that get the credential, besides those that grantd knows for the provider. */
  baseUrls?: readonly string[]
  /**
   * For {@link Account.proxy}: the longest time for which grantd waits out the API's rate limit and repeats a refused
   * request. By default, grantd does not wait. Give a request's `signal` more time than this.
   */
  rateLimitWait?: Duration
}

export interface TokenOptions extends CallOptions {
  /** How long you need the token. grantd grants at most half of a token's whole lifetime. */
  minTtl?: Duration
}

const NO_NARROW_PROXY = 'grantd: the proxy chooses the token itself; use it without narrow(), and limit the grantd API key instead'

/** One customer's connection to a provider. Get it from `grantd.account` or `grantd.find`. */
export class Account {
  /** The account's name, as `tenant/id`. */
  readonly name: string
  readonly #connection: Connection
  readonly #path: string
  readonly #tokens: TokenCache
  readonly #baseUrls: readonly string[]

  /**
   * `fetch` with the account's credential, for your own requests and for vendors' SDKs. An address
   * without a host is below the API's base URL, and only the provider's own addresses get the credential.
   * If the API refuses the token, the request is repeated once with a new one.
   *
   * If the customer must reconnect, the answer is a refusal for which `isNeedsReauth` is true.
   */
  readonly fetch: Fetch

  /** Like {@link fetch}, but through grantd's proxy, so that this process never has the credential. */
  readonly proxy: Fetch

  /** For AWS: `new S3Client({ credentials: account.aws })`. */
  readonly aws: () => Promise<AwsCredentials>

  constructor(connection: Connection, name: string, { minTtl = '30s', maxAge = '5m', baseUrls = [], rateLimitWait }: AccountOptions, tokens?: TokenCache) {
    const parts = name.split('/')
    if (parts.length !== 2 || parts.some((part) => /^\.{0,2}$/.test(part))) {
      throw new TypeError(`grantd: the account ${JSON.stringify(name)} is not of the form tenant/id`)
    }
    this.name = name
    this.#connection = connection
    this.#path = parts.map(encodeURIComponent).join('/')
    this.#baseUrls = baseUrls
    this.#tokens = tokens ?? new TokenCache(connection, name, milliseconds(minTtl), milliseconds(maxAge))
    this.aws = awsProvider(this.#tokens)
    this.fetch = exceptDataUrls(withBuffer(directFetch(this.#tokens, connection.fetch, baseUrls)), connection.fetch)
    this.proxy = this.#tokens.isNarrow
      ? () => Promise.reject(new TypeError(NO_NARROW_PROXY))
      : exceptDataUrls(withBuffer(proxyFetch(connection, `/v1/proxy/${this.#path}`, rateLimitWait)), connection.fetch)
  }

  /**
   * Drops all tokens that the client has cached for this account. Call it when you learn of a change in another way
   * than through this client, such as from a webhook.
   */
  clearCache(): void {
    this.#connection.caches.apply([changed(this.name)])
  }

  /** The base URL of the provider's API at grantd's proxy. It takes a grantd API key in place of a token. */
  get proxyUrl(): string {
    if (this.#tokens.isNarrow) throw new TypeError(NO_NARROW_PROXY)
    return `${this.#connection.addr}/v1/proxy/${this.#path}`
  }

  /**
   * Returns this account with a narrow token in place of its default token, without a request. Calls with the same
   * narrowing share one cached token. The result cannot use the proxy, or be narrowed again.
   */
  narrow(narrowing: Narrowing): Account {
    if (this.#tokens.isNarrow) throw new TypeError('grantd: the account is already narrowed; name all limits in one call')
    checkNarrowing(narrowing)
    return new Account(this.#connection, this.name, { baseUrls: this.#baseUrls }, this.#tokens.narrow(narrowing))
  }

  /**
   * Returns a valid credential, usually from the cache. Concurrent callers share one request. While
   * grantd is down or slow, the cached token is returned until it expires.
   */
  async token({ minTtl, signal }: TokenOptions = {}): Promise<Token> {
    return this.#tokens.get(minTtl && milliseconds(minTtl), signal)
  }

  /** Like {@link token}, but returns only the access token, as a plain string. */
  async accessToken(options?: TokenOptions): Promise<string> {
    return accessTokenOf(await this.token(options))
  }

  /** Reports that the provider's API has refused a credential, and returns the next one. */
  async refused(token: Token, { signal }: CallOptions = {}): Promise<Token> {
    return this.#tokens.ownerOf(token).refused(token, signal)
  }

  /** Returns the account's state, holder, organisations, scopes, facts and labels. */
  info({ signal }: CallOptions = {}): Promise<api.Account> {
    return this.#connection.request('GET', `/v1/accounts/${this.#path}`, { signal })
  }

  /** Has grantd ask the provider again for the account's holder and organisations, and returns the account. */
  describe({ signal }: CallOptions = {}): Promise<api.Account> {
    return this.#connection.request('POST', `/v1/accounts/${this.#path}/describe`, { signal, repeatable: true })
  }

  /**
   * Connects the account with an authorization code or a short-lived token that your application has obtained itself.
   * If the error's code is `exchange_failed`, you need a new one.
   */
  async exchange(fields: Fields<api.Exchange>, { signal }: CallOptions = {}): Promise<api.Exchanged> {
    // With `reconnect`, a second request could undo a disconnect that came in between.
    const options = { body: snakeCase(fields), signal, repeatable: !fields.reconnect }
    return this.#connection.request('POST', `/v1/accounts/${this.#path}/exchange`, options)
  }

  /** Changes the account's display name or labels, or gives a shared account to a user. */
  update(change: api.AccountChange, { signal }: CallOptions = {}): Promise<api.Account> {
    return this.#connection.request('PATCH', `/v1/accounts/${this.#path}`, { body: change, signal })
  }

  /** Deletes the account's credential. By default, grantd also revokes the grant at the provider, unless another account uses it. */
  async disconnect({ revoke, signal }: CallOptions & { revoke?: 'auto' | 'always' | 'never' } = {}): Promise<void> {
    await this.#connection.request('DELETE', `/v1/accounts/${this.#path}`, { query: { revoke }, signal })
  }

  /** For Salesforce: `await account.jsforce(Connection)`. `options` are further settings of jsforce, such as `version`. */
  async jsforce<Client extends object>(Connection: new (config: JsforceConfig) => Client, options?: object): Promise<Client> {
    const token = await this.#tokens.get()
    return new JsforceSession(this.#tokens, token, (config) => new Connection({ ...options, ...config })).client
  }

  /** For version 7 of Slack's SDK: `new WebClient(undefined, { adapter: account.slackAdapter() })`. */
  slackAdapter(): SlackAdapter {
    return slackAdapter(this.fetch)
  }

  /** For Microsoft Graph: `Client.initWithMiddleware({ middleware: account.graph() })`. */
  graph(): GraphMiddleware {
    return graphMiddleware(this.fetch)
  }

  /** For HubSpot, through the proxy: `new Client(account.hubspot())`. */
  hubspot(): { basePath: string; accessToken: string } {
    return hide({ basePath: this.proxyUrl, accessToken: this.#connection.key.reveal() }, 'accessToken')
  }

  /** For Xero, through the proxy: `account.xero(new XeroClient())`. */
  xero<Client extends { accountingApi: object }>(client: Client): Client {
    pointXeroAt(client, this.proxyUrl, this.#connection.key.reveal())
    return client
  }
}
