// The transport of a jsforce connection, which differs between version 1 and the later ones.

export interface HttpRequest {
  method: string
  url: string
  headers?: Record<string, string>
  body?: unknown
}

export type Sending = Promise<{ statusCode: number } | undefined> & { stream: () => unknown }

export interface Transport {
  httpRequest(request: HttpRequest, options?: { followRedirect?: unknown }): Sending
}

/** It uses the package `request`, and sends nothing before the first call of `then` or `stream`. */
interface Transport1 extends Transport {
  _getHttpRequestModule(): (request: object, callback: unknown) => unknown
}

/** A request of the package `request`. */
export interface Outgoing {
  uri: { href: string }
  write(...args: unknown[]): unknown
  end(...args: unknown[]): unknown
  emit(event: string, ...args: unknown[]): unknown
  hasHeader(name: string): string | false
  setHeader(name: string, value: string): void
  removeHeader(name: string): void
}

const SESSION_HEADERS = ['authorization', 'x-sfdc-session', 'cookie']

export function isVersion1(transport: Transport): transport is Transport1 {
  return '_getHttpRequestModule' in transport
}

/**
 * Makes a jsforce connection drop its token when a redirect leaves the request's origin. By itself,
 * jsforce sends all headers to any address, and has no setting for a connection that prevents it.
 */
export function guardRedirects(transport: Transport): void {
  if (isVersion1(transport)) {
    const send = transport._getHttpRequestModule()
    transport._getHttpRequestModule = () => (request, callback) => send({ ...request, followRedirect: followInVersion1 }, callback)
    return
  }
  const send = transport.httpRequest.bind(transport)
  transport.httpRequest = (request, options) => {
    let url = new URL(request.url)
    let headers = Object.entries(request.headers ?? {}).filter(([name]) => !/^content-/i.test(name))
    function follow(location: string) {
      const next = new URL(location, url)
      if (next.origin !== url.origin) headers = headers.filter(([name]) => !SESSION_HEADERS.includes(name.toLowerCase()))
      url = next
      return { method: 'GET', url: url.href, headers: Object.fromEntries(headers) }
    }
    return send(request, (options?.followRedirect ?? true) === true ? { ...options, followRedirect: follow } : options)
  }
}

function followInVersion1(this: Outgoing, { headers: { location = '' } }: { headers: { location?: string } }): boolean {
  const from = new URL(this.uri.href)
  if (!URL.canParse(location, from.href)) return false
  if (new URL(location, from).origin !== from.origin) {
    for (const name of SESSION_HEADERS) this.removeHeader(name)
  }
  return true
}

/** Returns the class of jsforce 1's promises, which have further methods. It needs a transport that is not wrapped yet. */
export function promiseClassOf(transport: Transport1, instanceUrl: string): PromiseConstructor {
  return transport.httpRequest({ method: 'GET', url: instanceUrl }).constructor as PromiseConstructor
}

/** Adds `stream` to a promise and to all that follow from it, as jsforce 1 expects. */
export function withStream<T>(promise: Promise<T>, stream: () => unknown): Promise<T> & { stream: () => unknown } {
  const then = promise.then.bind(promise)
  return Object.assign(promise, { stream, then: (...handlers: Parameters<typeof then>) => withStream(then(...handlers), stream) })
}

/** Replaces the token in a request to the REST, Bulk or SOAP API. */
export function withToken(request: HttpRequest, before: string, after: string): HttpRequest {
  const headers = { ...request.headers }
  if (headers.Authorization === `Bearer ${before}`) headers.Authorization = `Bearer ${after}`
  if (headers['X-SFDC-SESSION'] === before) headers['X-SFDC-SESSION'] = after
  if (!headers.SOAPAction || typeof request.body !== 'string') return { ...request, headers }
  return { ...request, headers, body: request.body.replace(`<sessionId>${before}<`, () => `<sessionId>${after}<`) }
}
