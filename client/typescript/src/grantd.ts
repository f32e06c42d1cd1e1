import { Account, type AccountOptions } from './account.js'
import type * as api from './api.gen.js'
import { Connection, search, type CallOptions, type Fetch, type Query, type RequestOptions } from './connection.js'
import { targetOf } from './environment.js'
import type { Link } from './errors.js'
import { streamEvents, untilAborted, type StreamEvent } from './events.js'
import { snakeCase, type Fields } from './fields.js'
import { followAccounts, listAccounts, type Change } from './follow.js'
import type { EventType, Typed } from './narrowing.js'
import { describeRequest, type ProviderRequest } from './providerwebhook.js'
import { keepRecent } from './recent.js'
import { conceal, hide, reveal, type Secret, type WithSecrets } from './secret.js'
import { milliseconds, type Duration } from './time.js'

export interface GrantdOptions extends Omit<AccountOptions, 'baseUrls'> {
  /**
   * The address of grantd, or those of several nodes. The default is `GRANTD_ADDR`, in which commas
   * separate addresses, or else `http://127.0.0.1:8420`.
   */
  addr?: string | readonly string[]
  /** The grantd API key. The default is `GRANTD_KEY`. */
  key?: string | Secret
  /** How long a node may take to answer. The default is `'30s'`. It does not apply to requests for a provider's API. */
  timeout?: Duration
  /** Sends all requests, to grantd and to providers. The default is the global `fetch`. */
  fetch?: Fetch
}

export type Session = WithSecrets<api.Session, 'key'>
export type MintedKey = WithSecrets<api.MintedKey, 'key'>

export type AccountFilter = Omit<api.AccountsQuery, 'cursor' | 'limit' | 'label'> & {
  /** Lists only the accounts that have all these labels. */
  labels?: Record<string, string>
}

export type EventFilter = Omit<api.EventsQuery, 'types' | 'wait' | 'limit'> & {
  /** Yields only events of these types. */
  types?: readonly (EventType | (string & {}))[]
}

export type RevocationNotice = Omit<api.RevocationNotice, 'occurred_at'> & {
  /** The provider's time of the event. A number counts seconds since 1970. Accounts that were connected later stay active. */
  occurredAt: Date | string | number
}

export interface McpOptions {
  /** The key of the agent, which decides whose connections it gets. The default is the client's own key. */
  key?: MintedKey | Secret | string
  /** With `'search'`, the agent gets tools that search and call the others, in place of the whole list. */
  tools?: 'search'
  /** With false, a link always comes as the result of a tool, also for an MCP client that could open it. */
  elicitation?: boolean
}

/** How many accounts keep their cached tokens. Beyond that, the one that was used longest ago is dropped. */
const MAX_ACCOUNTS = 10_000

/** A client of grantd. Create one and share it, because it holds the cached tokens. */
export class Grantd {
  readonly #connection: Connection
  readonly #defaults: AccountOptions
  /** In the order of their last use. */
  readonly #accounts = new Map<string, Account>()

  constructor(options: GrantdOptions = {}) {
    const { addr, key, timeout = '30s', minTtl, maxAge, rateLimitWait } = options
    // Some runtimes refuse a fetch that is called as a method, and tests replace the global one later.
    const send: Fetch = (input, init) => (options.fetch ?? fetch)(input, init)
    const target = targetOf(addr?.toString(), key === undefined ? undefined : reveal(key).trim())
    this.#connection = new Connection(target, milliseconds(timeout), send)
    // A wrong duration is reported now, and not at the first use of an account.
    for (const duration of [minTtl, maxAge, rateLimitWait]) if (duration !== undefined) milliseconds(duration)
    this.#defaults = { minTtl, maxAge, rateLimitWait }
  }

  /**
   * Returns the account `tenant/id`, without a request. Calls with the same name share one cached token.
   * With options, it returns a separate object with its own cache, which you should keep.
   */
  account(name: string, options?: AccountOptions): Account {
    if (options) return new Account(this.#connection, name, { ...this.#defaults, ...options })
    return keepRecent(this.#accounts, name, () => new Account(this.#connection, name, this.#defaults), MAX_ACCOUNTS)
  }

  /** Finds the one account of a tenant or a user at an integration. It throws `not_found` or `ambiguous` otherwise. */
  async find(query: api.FindQuery, { signal }: CallOptions = {}): Promise<Account> {
    const { tenant, id } = await this.request<api.Account>('GET', '/v1/accounts:find', { query, signal })
    return this.account(`${tenant}/${id}`)
  }

  /** Yields the accounts that match, and fetches the pages as they are needed. */
  accounts({ labels = {}, ...filter }: AccountFilter = {}, { signal }: CallOptions = {}): AsyncGenerator<api.Account, void> {
    const label = Object.entries(labels).map(([name, value]) => `${name}:${value}`)
    return listAccounts(this.#connection, checked({ ...filter, label }), signal)
  }

  /** Makes a connect link. Send the person's browser to `link.url.reveal()`. */
  async link(link: Fields<api.NewLink>, options?: CallOptions): Promise<Link> {
    return conceal(await this.#post<api.Link>('/v1/links', link, options), 'url')
  }

  /**
   * Completes a link that has a `confirmUrl`. `code` is the parameter with which the browser arrived
   * there, as your framework has parsed it; grantd refuses anything but a text.
   * Take `signedIn` from your own session, and never from the request's URL.
   */
  confirmLink(code: unknown, signedIn: Omit<api.LinkConfirmation, 'code'>, options?: CallOptions): Promise<api.ConfirmedLink> {
    return this.#post('/v1/links:confirm', { ...signedIn, code }, options)
  }

  /** Returns what has become of the link with an id, with its approval link if it has one. */
  async linkResult(id: string, { signal }: CallOptions = {}): Promise<api.LinkResult> {
    return this.#connection.request('GET', `/v1/links/${encodeURIComponent(id)}`, { signal })
  }

  /** Describes an install that has started at the provider. To claim it, pass its id to `link` as `install`. */
  async install(id: string, { signal }: CallOptions = {}): Promise<api.Install> {
    if (!/^[\w-]+$/.test(id)) throw new TypeError('grantd: that is not the id of an install')
    return this.request('GET', `/v1/installs/${id}`, { signal })
  }

  /** Makes a session for the web component `<grantd-connections>`. To connect accounts, it needs `pageUrl`. */
  async session(session: Fields<api.NewSession>, options?: CallOptions): Promise<Session> {
    return conceal(await this.#post<api.Session>('/v1/sessions', session, options), 'key')
  }

  /** Makes a short-lived grantd API key for one task. It is never wider than the client's own key. */
  async mintKey(key: Fields<api.NewMintedKey>, options?: CallOptions): Promise<MintedKey> {
    return conceal(await this.#post<api.MintedKey>('/v1/keys:mint', key, options), 'key')
  }

  /** Passes on a provider's notice that a grant was revoked. */
  async revoked(notice: RevocationNotice, options?: CallOptions): Promise<api.NoticeResult[]> {
    return (await this.#post<api.NoticeResults>('/v1/revocation-notices', notice, options)).accounts
  }

  /**
   * Verifies a provider's webhook with the integration's secret, and returns the accounts that it concerns. grantd
   * applies an uninstall notice to them. If the error has the code `invalid_signature`, answer the provider with 401.
   */
  async verifyProviderWebhook(integration: string, request: ProviderRequest, options?: CallOptions): Promise<api.VerifiedWebhook> {
    return this.#post(`/v1/integrations/${encodeURIComponent(integration)}/verify-webhook`, describeRequest(request), options)
  }

  /** Returns what an MCP client needs to reach all connections of a key. It makes no request. */
  mcp({ key = this.#connection.key, tools, elicitation = true }: McpOptions = {}): { url: string; headers: { Authorization: string } } {
    return {
      url: `${this.#connection.addr}/v1/mcp${search({ tools, elicitation: elicitation ? undefined : 'off' })}`,
      headers: hide({ Authorization: `Bearer ${reveal(typeof key === 'object' && 'key' in key ? key.key : key)}` }, 'Authorization'),
    }
  }

  /**
   * Yields the state of each account, and then every change of a state. It outlasts outages of grantd,
   * and catches up if it has missed events. It ends when you leave the loop or the signal aborts.
   */
  follow(filter: Pick<EventFilter, 'tenant' | 'user' | 'integration'> = {}, { signal }: CallOptions = {}): AsyncGenerator<Change, void> {
    return untilAborted(followAccounts(this.#connection, checked(filter), signal), signal)
  }

  /**
   * Yields each event once, from now on or from the position `after`. It reconnects by itself, and ends
   * when you leave the loop or the signal aborts. An event of the type `stream:gap` means that some were lost.
   */
  events<Event extends StreamEvent = Typed<StreamEvent>>(filter?: EventFilter, options?: CallOptions): AsyncGenerator<Event, void>
  // Mocks take their type from the last signature, so they may yield plain events.
  events(filter?: EventFilter, options?: CallOptions): AsyncGenerator<StreamEvent, void>
  events({ after, types, ...filter }: EventFilter = {}, { signal }: CallOptions = {}): AsyncGenerator<StreamEvent, void> {
    return untilAborted(streamEvents(this.#connection, checked({ ...filter, types: types?.join(',') }), after, signal), signal)
  }

  /** Makes any call of the HTTP API, and returns its JSON as it is. The namespace `api` has the types. */
  async request<T = unknown>(method: string, path: `/${string}`, options?: RequestOptions): Promise<T> {
    if (!path.startsWith('/')) throw new TypeError('grantd: a path must begin with a slash')
    return this.#connection.request(method.toUpperCase(), path, options)
  }

  /** Makes a call that does no harm if grantd gets it twice. */
  #post<T>(path: string, fields: object, { signal }: CallOptions = {}): Promise<T> {
    return this.#connection.request('POST', path, { body: snakeCase(fields), signal, repeatable: true })
  }
}

/** Refuses an empty name in a filter. grantd takes it for no limit, so one customer would get the accounts of all. */
function checked(filter: Query): Query {
  for (const name of ['tenant', 'user', 'integration', 'account']) {
    if (filter[name] !== undefined && !filter[name]) throw new TypeError(`grantd: the filter ${name} is empty; give it a value, or leave it out`)
  }
  // These usually come from a provider's message. If that lacks the field, the list must not have all accounts.
  for (const name of ['holder_id', 'email', 'organisation_id']) {
    if (name in filter && !filter[name]) throw new TypeError(`grantd: the filter ${name} is empty; give it a value, or leave it out`)
  }
  return filter
}
