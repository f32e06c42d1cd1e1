// The adapter for jsforce, which keeps a token of its own and asks for another one only after a refusal.
import { GrantdError, isTemporary } from './errors.js'
import { Downloads, failStreams, holdBack, mayUpload, refusedUpload, type Requester } from './jsforcestreams.js'
import { guardRedirects, isVersion1, promiseClassOf, withStream, withToken, type HttpRequest, type Outgoing, type Sending, type Transport } from './jsforcetransport.js'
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

interface Internals extends Partial<Requester> {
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
    if (Promise1) {
      this.#watchAnswers(transport)
      this.#readInTransport(transport, Promise1)
      // No request may wait for the delegate. The cache lets concurrent refreshes share one report.
      Object.defineProperty(delegate, '_refreshing', { get: () => false, set: () => undefined })
    } else {
      this.#watchAnswers(transport, new Downloads())
      failStreams(this.client as Requester)
      if (delegate) this.#readBeforeRequests(delegate)
    }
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
    const streamed = new WeakSet<HttpRequest>()
    transport.httpRequest = (request) => {
      if (streamed.has(request) && mayUpload(request)) return withStream(Promise1.reject<undefined>(refusedUpload()), () => undefined)
      const sending = this.#tokens.cached() === this.#token ? send(request) : this.#sendAfterReading(request, send, Promise1)
      const { stream } = sending
      return withStream(sending, () => {
        streamed.add(request)
        return stream()
      })
    }
  }

  #sendAfterReading(request: HttpRequest, send: (request: HttpRequest) => Sending, Promise1: PromiseConstructor): Sending {
    const held = this.#token
    const current = () => withToken(request, accessTokenOf(held), accessTokenOf(this.#token))
    const read = this.#tokens.get().then((token) => this.#use(token))
    let sending: Sending | undefined
    const answer = read.then(() => (sending ??= send(current())))
    return withStream(Promise1.resolve(answer), () => {
      if (sending) return sending.stream()
      sending = send(request)
      const outgoing = sending.stream() as Outgoing
      const instanceUrl = instanceUrlOf(this.#token)
      const headers = read.then(() => {
        if (instanceUrl !== instanceUrlOf(this.#token)) throw new Error('grantd: the account has moved to another instance; open the stream again')
        return current().headers
      })
      holdBack(outgoing, headers)
      return outgoing
    })
  }

  #watchAnswers(transport: Transport, downloads?: Downloads): void {
    const send = transport.httpRequest.bind(transport)
    transport.httpRequest = (request, options) => {
      if (downloads?.isRepeatedUpload(request)) throw refusedUpload()
      const attempt = (outgoing: HttpRequest) => {
        const sending = send(this.#atInstance(outgoing), options)
        downloads?.watch(request, sending)
        return sending
      }
      const sent = this.#token
      const first = attempt(request)
      const answer = first.then(async (response) => {
        if (response && response.statusCode >= 400) this.#failed = sent
        const again = response?.statusCode === 403 && (await this.#afterForbidden(request, sent))
        return again ? attempt(again) : response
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
