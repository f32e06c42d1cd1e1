// `account.proxy`: requests that go through grantd's proxy, which adds the account's credential.
import { errorOf, unreachable, type Connection, type Fetch } from './connection.js'
import { ERROR_HEADER } from './errors.js'
import { evidenceOfError } from './evidence.js'
import { followRedirects, isBelow, isRepeatable, join, outgoing, type Outgoing } from './outgoing.js'
import { milliseconds, type Duration } from './time.js'
import { answerIfUnusable } from './unusable.js'

const WAIT_HEADER = 'Grantd-Rate-Limit-Wait'

/** `path` is that of the account below grantd's address, such as `/v1/proxy/acme/crm`. */
export function proxyFetch(connection: Connection, path: string, rateLimitWait?: Duration): Fetch {
  const wait = rateLimitWait === undefined ? 0 : Math.round(milliseconds(rateLimitWait))

  /** `rest` follows the account in the proxy's URL. `origin` is the provider's, if the caller has named it. */
  function send(request: Outgoing, rest: string, origin?: string): Promise<Response> {
    const { init } = request
    const headers = new Headers(init.headers)
    if (origin) headers.set('Grantd-Base-Url', origin)
    if (wait > 0 && !headers.has(WAIT_HEADER)) headers.set(WAIT_HEADER, `${wait}ms`)
    return connection.atAnyNode(['GET', 'HEAD'].includes(init.method), attempt, { once: !isRepeatable(request) })

    async function attempt(addr: string): Promise<Response> {
      try {
        const response = await connection.wait(connection.send(addr + path + rest, { ...init, headers }), init.signal)
        if (response.headers.has(ERROR_HEADER)) throw await errorOf(response)
        return response
      } catch (error) {
        init.signal?.throwIfAborted()
        throw unreachable(addr, error)
      }
    }
  }

  return async (input, init) => {
    const first = await outgoing(input, init, (relative) => join(connection.addr + path, relative))
    try {
      return await followRedirects(first, connection.fetch, (request) => {
        const { url } = request
        const proxyUrl = [...connection.addrs, ...connection.formerAddrs].map((addr) => addr + path).find((base) => isBelow(url, base))
        if (proxyUrl) return send(request, (url.origin + url.pathname).slice(proxyUrl.length) + url.search)
        if (url.origin === first.url.origin) return send(request, url.pathname + url.search, url.origin)
        return undefined // a redirect to another host, such as a download
      })
    } catch (error) {
      connection.caches.apply(evidenceOfError(path, error))
      return answerIfUnusable(error, undefined, first.url)
    }
  }
}
