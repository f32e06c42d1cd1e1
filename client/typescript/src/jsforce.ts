// The adapter for jsforce, which keeps a token of its own and asks for another one only after a refusal.
import { GrantdError, isTemporary } from './errors.js'
import { guardRedirects, isVersion1, promiseClassOf, withStream, withToken, type HttpRequest, type Transport } from './jsforcetransport.js'
import { accessTokenOf, type Token, type TokenCache } from './tokens.js'

export interface JsforceConfig {
  instanceUrl: string
  accessToken: string
  refreshFn: (connection: { instanceUrl: string }, callback: (error: Error | null, accessToken?: string) => void) => void
}

/** jsforce 3 consults it before each request. After `waitRefresh`, it begins the request again. */
interface RefreshDelegate {
  isRefreshing(): boolean
  waitRefresh(): Promise<void>
}

interface Internals {
  instanceUrl?: string
  accessToken?: string
  _transport?: Transport
  _refreshDelegate?: RefreshDelegate
}

/** Keeps a connection's token and instance equal to those in the account's cache. */
export class JsforceSession<Client extends object> {
  readonly client: Client & Internals
  readonly #tokens: TokenCache
  readonly #formerInstances = new Set<string>()
  #token: Token
  /** The token of the last request that has failed. */
  #failed: Token

  constructor(tokens: TokenCache, token: Token, create: (config: JsforceConfig) => Client) {
    this.#tokens = tokens
    this.#token = this.#failed = token
    this.client = create({
      instanceUrl: instanceUrlOf(token),
      accessToken: accessTokenOf(token),
      refreshFn: (_, callback) => {
        this.#refresh().then((accessToken) => callback(null, accessToken), callback)
      },
    })
    const { _transport: transport, _refreshDelegate: delegate } = this.client
    if (!transport) throw new TypeError('grantd: account.jsforce needs the class Connection of jsforce')
    const Promise1 = isVersion1(transport) && promiseClassOf(transport, instanceUrlOf(token))
    guardRedirects(transport)
    this.#watchAnswers(transport)
    if (Promise1) this.#readInTransport(transport, Promise1)
    else if (delegate) this.#readBeforeRequests(delegate)
  }

  #use(token: Token): void {
    if (token === this.#token) return
    const before = instanceUrlOf(this.#token)
    if (before !== instanceUrlOf(token)) {
      this.#formerInstances.add(before)
      this.client.instanceUrl = instanceUrlOf(token)
    }
    this.client.accessToken = accessTokenOf(token)
    this.#token = token
  }

  async #refresh(): Promise<string> {
    const next = await this.#tokens.replace(this.#failed, 'refused')
    // jsforce would repeat the request for as long as it gets a token.
    if (!next) throw new GrantdError('token_refused', 'Salesforce has also refused the token that replaced a refused one.')
    this.#use(next)
    return accessTokenOf(next)
  }

  #readBeforeRequests(delegate: RefreshDelegate): void {
    const isRefreshing = delegate.isRefreshing.bind(delegate)
    const waitRefresh = delegate.waitRefresh.bind(delegate)
    // A request that has just waited must pass, because a token can be due again at once.
    let waited = 0
    delegate.isRefreshing = () => {
      if (waited === 0) return isRefreshing() || this.#tokens.cached() !== this.#token
      waited--
      return false
    }
    delegate.waitRefresh = async () => {
      await waitRefresh()
      this.#use(await this.#tokens.get())
      waited++
    }
  }

  /** In jsforce 1, a request that waits for the delegate has no `stream`, so it waits in the transport. */
  #readInTransport(transport: Transport, Promise1: PromiseConstructor): void {
    const send = transport.httpRequest.bind(transport)
    transport.httpRequest = (request) => {
      const held = this.#token
      if (this.#tokens.cached() === held) return send(request)
      let sending: ReturnType<typeof send> | undefined
      const start = () => (sending ??= send(withToken(request, accessTokenOf(held), accessTokenOf(this.#token))))
      const read = this.#tokens.get().then((token) => this.#use(token))
      const answer = read.then(start, (error: unknown) => {
        if (!sending) throw error
        return sending
      })
      // The stream is the outgoing request itself, so it cannot wait.
      return withStream(Promise1.resolve(answer), () => start().stream())
    }
  }

  #watchAnswers(transport: Transport): void {
    const send = transport.httpRequest.bind(transport)
    transport.httpRequest = (request, options) => {
      const sent = this.#token
      const first = send(this.#atInstance(request), options)
      const answer = first.then(async (response) => {
        if (response && response.statusCode >= 400) this.#failed = sent
        const again = response?.statusCode === 403 && (await this.#afterForbidden(request, sent))
        return again ? send(this.#atInstance(again), options) : response
      })
      return Object.assign(answer, { stream: first.stream })
    }
  }

  /** Returns the request with a newer token, if there is one and the request can be repeated. */
  async #afterForbidden(request: HttpRequest, sent: Token): Promise<HttpRequest | undefined> {
    const next = await this.#tokens.replace(sent, 'forbidden').catch((error: unknown) => {
      if (!isTemporary(error)) throw error
    })
    const isRepeatable = typeof request.body === 'string' || ['GET', 'HEAD', 'DELETE'].includes(request.method)
    if (!next || !isRepeatable || !request.headers?.Authorization) return undefined
    this.#use(next)
    return { ...request, headers: { ...request.headers, Authorization: `Bearer ${accessTokenOf(next)}` } }
  }

  /** jsforce makes a request's URL before it waits for the token, which may belong to another instance. */
  #atInstance(request: HttpRequest): HttpRequest {
    const { origin, pathname, search } = new URL(request.url)
    return this.#formerInstances.has(origin) ? { ...request, url: instanceUrlOf(this.#token) + pathname + search } : request
  }
}

function instanceUrlOf({ details }: Token): string {
  const url = details.facts.instance_url ?? details.api_base_urls[0]
  if (!url) throw new GrantdError('no_api_base_url', 'The account has no fact instance_url.')
  return new URL(url).origin
}
