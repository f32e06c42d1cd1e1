import assert from 'node:assert/strict'
import { text } from 'node:stream/consumers'
import { describe, test } from 'node:test'
import { inspect } from 'node:util'
import { codeOf, errorOfResponse, Grantd, isNeedsReauth } from '@grantd/client'
import { dev, json, serve, unique } from './node.js'
import { API, scripted, token } from './scripted.js'

describe('account.fetch', () => {
  test('sends every kind of body again that is not a stream', async () => {
    const form = new FormData()
    form.set('name', 'content')
    const bodies = ['content', Buffer.from('content'), new Blob(['content']), new URLSearchParams({ name: 'content' }), form]
    const requests = [...bodies.map((body) => ['things', { method: 'POST', body }] as const), [new Request(`${dev.apiUrl}/things`, { method: 'PUT', body: 'content' }), {}] as const]
    for (const [input, init] of requests) {
      const account = await dev.connect(`${unique('body')}/crm`)
      await dev.expire(account)
      const response = await account.fetch(input, init)
      assert.match(((await response.json()) as { body: string }).body, /content/)
    }
  })

  test('sends a path nowhere if the organisations differ in their base URL', async (t) => {
    const api = await serve(t, (request, response) => json(response, 200, request.url))
    const integration = unique('regions')
    const factsRequest = { url: api, list_path: 'sites', fields: { site: 'id', region: 'region' } }
    await dev.integration(integration, { settings: { api_base_url: `${api}/{region}`, api_base_urls: [`${api}/files`], facts_request: factsRequest } })
    const one = await dev.connect(`${integration}/one`, { integration, facts: { site: 'e,f', region: 'eu' } })
    assert.equal(await (await one.fetch('sites/f')).json(), '/eu/sites/f')

    const two = await dev.connect(`${integration}/two`, { integration, facts: { site: 'e,f', region: 'eu,us' } })
    await assert.rejects(two.fetch('sites/f'), { code: 'no_api_base_url', message: new RegExp(`${api}/eu, ${api}/us`) })
    assert.equal(await (await two.fetch(`${api}/us/sites/f`)).json(), '/us/sites/f')
  })

  test('reads a refused API key again at most once a second', async () => {
    let reads = 0
    const grantd = scripted(({ url }) => {
      if (!url.includes('/v1/accounts/')) return new Response(null, { status: 401 })
      reads++
      return Response.json(token(1, { type: 'api_key', api_key: 'key' }))
    })
    const account = grantd.account('acme/crm')
    const start = performance.now()
    for (let i = 0; i < 50; i++) assert.equal((await account.fetch('things')).status, 401)
    const seconds = (performance.now() - start) / 1000
    assert.ok(reads >= 2 && reads <= 2 + seconds, `${reads} reads in ${seconds} seconds`)
  })

  test('keeps a credential in any header or in the query from other addresses', async () => {
    const attach = { headers: { 'X-Key': 'secret' }, query: { key: 'secret' } }
    for (const elsewhere of ['http://127.0.0.1:3/api', 'https://127.0.0.1:2/api', `${API}x`, `${API}/../admin`, `${API}/%2e%2e/admin`]) {
      const seen: boolean[] = []
      const grantd = scripted(({ url, headers }) => {
        if (url.includes('/v1/accounts/')) return Response.json(token(1, { type: 'api_key' }, { attach }))
        seen.push(`${url} ${[...headers].join()}`.includes('secret'))
        return seen.length === 1 ? new Response(null, { status: 302, headers: { Location: elsewhere } }) : new Response('there')
      })
      const response = await grantd.account('acme/crm').fetch('things')
      assert.deepEqual([seen, response.redirected, await response.text()], [[true, false], true, 'there'], elsewhere)
    }
  })

  test('adds no credential to a request that another address has redirected back, and neither does the proxy', async (t) => {
    const elsewhere = await serve(t, (_, response) => response.writeHead(302, { Location: `${api}/back` }).end())
    const api: string = await serve(t, (request, response) => {
      if (request.url === '/out') response.writeHead(302, { Location: elsewhere }).end()
      else json(response, 200, { url: request.url, authorization: request.headers.authorization ?? null })
    })
    const name = unique('back')
    await dev.integration(name, { apiBaseUrl: api })
    const account = await dev.connect(`${name}/crm`, { integration: name })
    for (const send of [account.fetch, account.proxy]) {
      assert.deepEqual(await (await send(`${api}/out`)).json(), { url: '/back', authorization: null })
    }
  })

  test('leaves a credential in the query out of the answer', async (t) => {
    const api: string = await serve(t, (request, response) => {
      if (request.url?.startsWith('/v1/')) json(response, 200, token(1, { type: 'api_key' }, { api_base_urls: [api], attach: { query: { key: 'secret' } } }))
      else json(response, 404, request.url)
    })
    const response = await new Grantd({ addr: api, key: 'k' }).account('acme/crm').fetch('things?page=2')
    assert.ok(!inspect([response, response.clone()], { depth: null }).includes('secret'))
    assert.deepEqual([response.status, response.url, await response.json()], [404, `${api}/things?page=2`, '/things?page=2&key=secret'])
  })

  test('sends no data URL to the API, and neither does the proxy', async () => {
    const account = await dev.connect(`${unique('data')}/crm`)
    for (const send of [account.fetch, account.proxy]) {
      assert.equal(await (await send('data:,here')).text(), 'here')
      assert.equal(((await (await send('data:export?ids=1,2')).json()) as { path: string }).path, '/api/data:export')
    }
  })

  test('answers for a wrong grantd API key, and so does the proxy', async () => {
    const account = new Grantd({ addr: dev.addr, key: 'wrong' }).account('acme/crm')
    for (const response of [await account.fetch('me'), await account.proxy('me')]) {
      assert.deepEqual([response.status, codeOf(response), isNeedsReauth(response)], [401, 'unauthorized', false])
    }
  })

  test('does not hold up a stream, and loses none of its bytes', async () => {
    const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
    const writer = writable.getWriter()
    const grantd = scripted(({ url }) => (url.startsWith(API) ? new Response(readable) : Response.json(token(1, { api_errors: { ok_field: 'ok' } }))))
    const written = writer.write(Buffer.from('{"first":'))
    const body = (await grantd.account('acme/crm').fetch('things')).text()
    await Promise.all([written, writer.write(Buffer.from('1')), writer.write(Buffer.from('}')), writer.close()])
    assert.equal(await body, '{"first":1}')
  })

  test('answers for an account that needs a new consent, and so does the proxy', async () => {
    const account = await dev.connect(`${unique('dead')}/crm`)
    await dev.revoke(account)
    for (const response of [await account.fetch('me'), await account.proxy('me')]) {
      assert.deepEqual([response.status, isNeedsReauth(response), errorOfResponse(response)?.reason], [401, true, 'invalid_grant'])
    }
  })

  test("answers in Slack's form although the process never had a token", async () => {
    const grantd = scripted(() => Response.json({ code: 'needs_reauth' }, { status: 409 }))
    const response = await grantd.account('acme/chat').fetch('https://slack.com/api/auth.test')
    assert.deepEqual([response.status, ((await response.json()) as { error: string }).error], [200, 'needs_reauth'])
  })
})

describe('account.proxy', () => {
  test("takes the provider's own URLs, and gives the grantd API key to no other host", async (t) => {
    const download = await serve(t, (request, response) => json(response, 200, { authorization: request.headers.authorization ?? null }))
    const api = await serve(t, async (request, response) => {
      if (request.url === '/file') response.writeHead(302, { Location: download }).end()
      else if (request.url === '/old') response.writeHead(307, { Location: `${api}/new` }).end()
      else json(response, 200, { url: request.url, body: await text(request), ...(await dev.check(request.headers.authorization ?? '')) })
    })
    const name = unique('proxy')
    await dev.integration(name, { apiBaseUrl: api })
    const account = await dev.connect(`${name}/crm`, { integration: name })
    for (const base of [api, '']) {
      assert.deepEqual(await (await account.proxy(`${base}/file`)).json(), { authorization: null })
      const moved = await account.proxy(`${base}/old`, { method: 'POST', body: 'content' })
      assert.deepEqual(await moved.json(), { url: '/new', body: 'content', valid: true, account: account.name })
    }
  })
})
