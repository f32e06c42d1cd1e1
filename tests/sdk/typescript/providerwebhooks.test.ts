// Each vendor's own SDK produces the signature of a webhook, or else accepts it. grantd must agree with the SDK,
// about that webhook and about a changed one.
import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, test } from 'node:test'
import { codeOf, type api, type ProviderRequest } from '@grantd/client'
import { Signature as HubSpotSignature } from '@hubspot/api-client'
import { sign as signForGitHub } from '@octokit/webhooks-methods'
import '@shopify/shopify-api/adapters/web-api'
import { ApiVersion, LogSeverity, shopifyApi } from '@shopify/shopify-api'
import { isValidSlackRequest } from '@slack/bolt/dist/receivers/verify-request.js' // The package's index also loads Socket Mode.
import { UsersS2SAuthClient } from '@zoom/rivet/users'
import { dev, unique } from './node.js'

const CLIENT_SECRET = 'the-client-secret'
const SIGNING_SECRET = 'the-signing-secret'
const BODY = '{"name": "Bäckerei 🥨",  "id": 1}'

/** Makes an integration, and returns a function that has grantd verify its webhooks. A refusal is undefined. */
async function verifierOf(provider: string): Promise<(request: ProviderRequest) => Promise<api.VerifiedWebhook | undefined>> {
  const id = unique(provider)
  await dev.grantd.request('PUT', `/v1/integrations/${id}`, { body: { provider, client_id: 'app', client_secret: CLIENT_SECRET, signing_secret: SIGNING_SECRET } })
  return (request) =>
    dev.grantd.verifyProviderWebhook(id, request).catch((error: unknown) => {
      assert.equal(codeOf(error), 'invalid_signature')
      return undefined
    })
}

function secondsAgo(seconds: number): number {
  return Math.floor(Date.now() / 1000) - seconds
}

/** The signature that Slack and Zoom share. */
function signatureV0(timestamp: number, body: string): string {
  return `v0=${createHmac('sha256', SIGNING_SECRET).update(`v0:${timestamp}:${body}`).digest('hex')}`
}

describe("the vendors' signatures", () => {
  test('GitHub', async () => {
    const verify = await verifierOf('github')
    const headers = new Headers({ 'X-Hub-Signature-256': await signForGitHub(SIGNING_SECRET, BODY) })
    assert.ok(await verify({ body: BODY, headers }))
    assert.equal(await verify({ body: `${BODY} `, headers }), undefined)
  })

  for (const [version, header] of [['v1', 'X-HubSpot-Signature'], ['v2', 'X-HubSpot-Signature'], ['v3', 'X-HubSpot-Signature-v3']]) {
    test(`HubSpot ${version}`, async () => {
      const verify = await verifierOf('hubspot')
      const url = 'https://app.example.com/webhooks?portalId=1'
      const timestamp = Date.now()
      const signature = HubSpotSignature.getSignature('POST', version, { clientSecret: CLIENT_SECRET, requestBody: BODY, url, timestamp, signature: '' })
      const headers = { [header]: signature, 'X-HubSpot-Signature-Version': version, 'X-HubSpot-Request-Timestamp': String(timestamp) }
      const verified = await verify({ body: BODY, headers, url })
      assert.ok(verified)
      assert.equal(verified.signed_at && Date.parse(verified.signed_at), version === 'v3' ? timestamp : undefined)
      assert.equal(await verify({ body: `${BODY} `, headers, url }), undefined)
    })
  }

  test('Slack', async () => {
    const verify = await verifierOf('slack')
    for (const [body, age, valid] of [[BODY, 0, true], [`${BODY} `, 0, false], [BODY, 600, false]] as const) {
      const timestamp = secondsAgo(age)
      const signature = signatureV0(timestamp, BODY)
      assert.equal(isValidSlackRequest({ signingSecret: SIGNING_SECRET, body, headers: { 'x-slack-signature': signature, 'x-slack-request-timestamp': timestamp } }), valid)
      assert.equal(Boolean(await verify({ body, headers: { 'x-slack-signature': signature, 'x-slack-request-timestamp': String(timestamp) } })), valid)
    }
  })

  test('Shopify', async () => {
    const verify = await verifierOf('shopify')
    const shopify = shopifyApi({
      apiKey: 'app',
      apiSecretKey: CLIENT_SECRET,
      hostName: 'app.example.com',
      apiVersion: ApiVersion.October25,
      isEmbeddedApp: false,
      logger: { level: LogSeverity.Error },
    })
    const headers = {
      'X-Shopify-Hmac-Sha256': createHmac('sha256', CLIENT_SECRET).update(BODY).digest('base64'),
      'X-Shopify-Topic': 'app/uninstalled',
      'X-Shopify-Shop-Domain': 'acme.myshopify.com',
      'X-Shopify-API-Version': ApiVersion.October25,
      'X-Shopify-Webhook-Id': '1',
    }
    for (const [body, valid] of [[BODY, true], [`${BODY} `, false]] as const) {
      const rawRequest = new Request('https://app.example.com/webhooks', { method: 'POST', headers })
      assert.equal((await shopify.webhooks.validate({ rawBody: body, rawRequest })).valid, valid)
      assert.equal((await verify({ body, headers }))?.notice, valid ? 'app/uninstalled' : undefined)
    }
  })

  test('Zoom, and the reply to its challenge', async (t) => {
    const verify = await verifierOf('zoom')
    const port = { host: '127.0.0.1', port: 0 } as never // The SDK passes it to listen, and has no other option for the host.
    const zoom = new UsersS2SAuthClient({ accountId: 'A1', clientId: 'app', clientSecret: CLIENT_SECRET, webhooksSecretToken: SIGNING_SECRET, port })
    const server = (await zoom.start()) as Server
    t.after(() => server.close().closeAllConnections())
    const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}/zoom/events`
    const challenge = JSON.stringify({ event: 'endpoint.url_validation', payload: { plainToken: 'qgg8vlvZRS6UYooatFL8Aw' }, event_ts: Date.now() })
    const timestamp = secondsAgo(0)
    const headers = { 'content-type': 'application/json', 'x-zm-signature': signatureV0(timestamp, challenge), 'x-zm-request-timestamp': String(timestamp) }
    for (const [body, valid] of [[challenge, true], [challenge.replace('qgg', 'abc'), false]] as const) {
      const response = await fetch(endpoint, { method: 'POST', headers, body })
      assert.equal(response.ok, valid)
      assert.deepEqual((await verify({ body, headers }))?.reply, valid ? await response.json() : undefined)
    }
  })
})
