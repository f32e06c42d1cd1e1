// `account.fetch`: requests that go straight to the provider's API, with the account's credential.
import type { APIErrors } from './api.gen.js'
import type { Fetch } from './connection.js'
import { GrantdError, isTemporary } from './errors.js'
import { discard, followRedirects, isBelow, isRepeatable, join, moved, outgoing, type Outgoing } from './outgoing.js'
import { mayBeError, peek } from './peek.js'
import { needsBody, verdictOf, type Verdict } from './refusal.js'
import type { Token, TokenCache } from './tokens.js'
import { answerIfUnusable } from './unusable.js'

export function directFetch(tokens: TokenCache, fetch: Fetch, moreBaseUrls: readonly string[]): Fetch {
  function baseUrlsOf({ details }: Token): [string, ...string[]] {
    if (details.proxy_only) {
      throw new GrantdError('proxy_only', `Only grantd's proxy can add this credential to a request (${details.proxy_only}). Use account.proxy or account.proxyUrl.`)
    }
    const [first, ...others] = [...details.api_base_urls, ...moreBaseUrls]
    if (!first) {
      throw new GrantdError('no_api_base_url', "The address of the provider's API is not known. Set api_base_url in the integration, or pass the option baseUrls.")
    }
    return [first, ...others]
  }

  /** The base URLs of organisations differ in a fact that has several values. A token does not say which one an organisation has. */
  function urlOf(token: Token, path: string): URL {
    const bases = baseUrlsOf(token)
    const [first] = bases
    for (const fact of Object.values(token.details.facts)) {
      const values = fact.split(',')
      const variants = values.filter((own) => own && first.includes(own)).flatMap((own) => values.map((other) => first.split(own).join(other)))
      const known = [...new Set(variants)].filter((variant) => bases.includes(variant))
      if (known.length > 1) {
        throw new GrantdError('no_api_base_url', `The account's organisations have different base URLs. Use account.proxy, or a whole URL below one of: ${known.join(', ')}`)
      }
    }
    return join(first, path)
  }

  const mayGet = (token: Token, { url }: Outgoing) => baseUrlsOf(token).some((base) => isBelow(url, base))

  async function sendWith(token: Token, request: Outgoing): Promise<Response> {
    const response = await fetch(...authorized(request, token))
    if (Object.keys(token.details.attach?.query ?? {}).length === 0) return response
    // Applications and vendors' SDKs log the URL of an answer, which here has the credential.
    return Object.defineProperty(new Response(response.body, response), 'url', { value: request.url.href })
  }

  async function send(request: Outgoing): Promise<Response | undefined> {
    const { signal } = request.init
    const token = await tokens.get(undefined, signal)
    if (!mayGet(token, request)) return undefined
    const { response, verdict } = await judge(token, await sendWith(token, request))
    if (!verdict) return response
    const next = await tokens.replace(token, verdict, signal).catch((error: unknown) => {
      if (isTemporary(error)) return undefined
      discard(response)
      throw error
    })
    if (!next || !isRepeatable(request)) return response
    const again = { ...request, url: moved(request.url, token.details.api_base_urls, next.details.api_base_urls) }
    if (!mayGet(next, again)) return response
    discard(response)
    request.url = again.url // A redirect is relative to it.
    return sendWith(next, again)
  }

  return async (input, init) => {
    let url: URL | undefined
    try {
      const request = await outgoing(input, init, async (path) => urlOf(await tokens.get(undefined, init?.signal), path))
      url = request.url
      return await followRedirects(request, fetch, send)
    } catch (error) {
      return answerIfUnusable(error, tokens.rule, url)
    }
  }
}

/** Returns the arguments of `fetch` with the credential in its place. */
function authorized(request: Outgoing, { details: { attach } }: Token): [URL, RequestInit] {
  const headers = new Headers(request.init.headers)
  for (const [name, value] of Object.entries(attach?.default_headers ?? {})) {
    if (!headers.has(name)) headers.set(name, value)
  }
  for (const [name, value] of Object.entries(attach?.headers ?? {})) headers.set(name, value.reveal())

  const url = new URL(request.url)
  const added = new URLSearchParams()
  for (const [name, value] of Object.entries(attach?.default_query ?? {})) {
    if (!url.searchParams.has(name)) added.set(name, value)
  }
  for (const [name, value] of Object.entries(attach?.query ?? {})) {
    if (url.searchParams.has(name)) url.searchParams.delete(name)
    added.set(name, value.reveal())
  }
  // Appending keeps the caller's own encoding of the other parameters.
  if (added.size > 0) url.search += (url.search ? '&' : '') + added.toString()
  return [url, { ...request.init, headers }]
}

/** Decides what an answer means for the credential. */
async function judge(token: Token, original: Response): Promise<{ response: Response; verdict: Verdict | undefined }> {
  const rule: APIErrors | undefined = token.api_errors
  const { status, headers } = original
  const { text, response } = needsBody(rule, status) && mayBeError(original) ? await peek(original) : { text: '', response: original }
  return { response, verdict: verdictOf(rule, { status, headers, body: text }) }
}
