// Each vendor's real SDK gets the line that docs/use/typescript.md shows, and the address of a fake of its
// API. The fake asks the demo provider whether a token is valid, and refuses it as the vendor does.
import assert from 'node:assert/strict'
import { describe, test, type TestContext } from 'node:test'
import { inspect } from 'node:util'
import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts'
import { drive } from '@googleapis/drive'
import { codeOf, Grantd, isNeedsReauth, type Account } from '@grantd/client'
import { Client as HubSpot } from '@hubspot/api-client'
import { Client as Graph } from '@microsoft/microsoft-graph-client'
import { WebClient } from '@slack/web-api'
import { Connection } from 'jsforce'
import { Octokit } from 'octokit'
import { XeroClient } from 'xero-node'
import { dev, json, serve, unique } from './node.js'
import { API, problem, scripted, token } from './scripted.js'

interface Vendor {
  provider: string
  /** The path that the call must reach. */
  path: RegExp
  /** The API's answer, with the text `Ada` in it. */
  answer: object
  refusal: [status: number, body: object]
  /** Makes the vendor's client, and returns a call of it that reads the text. */
  client(account: Account, api: string, redirects: boolean): Promise<() => Promise<unknown>> | (() => Promise<unknown>)
}

const vendors: Record<string, Vendor> = {
  jsforce: {
    provider: 'salesforce',
    path: /^\/services\/data\/v[\d.]+\/query\?/,
    answer: { totalSize: 1, done: true, records: [{ Name: 'Ada' }] },
    refusal: [401, [{ errorCode: 'INVALID_SESSION_ID', message: 'Session expired or invalid' }]],
    async client(account) {
      const salesforce = await account.jsforce(Connection)
      return async () => (await salesforce.query<{ Name: string }>('SELECT Name FROM Contact')).records[0].Name
    },
  },
  Slack: {
    provider: 'slack',
    path: /^\/auth\.test$/,
    answer: { ok: true, user: 'Ada' },
    refusal: [200, { ok: false, error: 'token_expired' }],
    client(account, api, redirects) {
      // Slack's SDK follows no redirect, and would repeat the request for half an hour.
      const slack = new WebClient(undefined, { fetch: account.fetch, slackApiUrl: api, ...(redirects && { retryConfig: { retries: 0 } }) })
      return async () => (await slack.auth.test()).user
    },
  },
  HubSpot: {
    provider: 'hubspot',
    path: /^\/crm\/v3\/objects\/contacts\/1/,
    answer: { id: '1', properties: { firstname: 'Ada' } },
    refusal: [401, { status: 'error', category: 'EXPIRED_AUTHENTICATION' }],
    client(account) {
      const hubspot = new HubSpot(account.hubspot())
      return async () => (await hubspot.crm.contacts.basicApi.getById('1')).properties.firstname
    },
  },
  Google: {
    provider: 'google',
    path: /^\/drive\/v3\/files$/,
    answer: { files: [{ name: 'Ada' }] },
    refusal: [401, { error: { code: 401, status: 'UNAUTHENTICATED', message: 'Request had invalid authentication credentials.' } }],
    client(account, api) {
      const google = drive({ version: 'v3', fetchImplementation: account.fetch, rootUrl: api })
      return async () => (await google.files.list()).data.files?.[0].name
    },
  },
  'Microsoft Graph': {
    provider: 'microsoft',
    path: /^\/v1\.0\/me$/,
    answer: { displayName: 'Ada' },
    refusal: [401, { error: { code: 'InvalidAuthenticationToken', message: 'Lifetime validation failed, the token is expired.' } }],
    client(account, api) {
      const graph = Graph.initWithMiddleware({ middleware: account.graph(), baseUrl: api })
      return async () => ((await graph.api('/me').get()) as { displayName: string }).displayName
    },
  },
  Octokit: {
    provider: 'github-app',
    path: /^\/user$/,
    answer: { login: 'Ada' },
    refusal: [401, { message: 'Bad credentials' }],
    client(account, api) {
      const octokit = new Octokit({ request: { fetch: account.fetch }, baseUrl: api })
      return async () => (await octokit.rest.users.getAuthenticated()).data.login
    },
  },
  Xero: {
    provider: 'xero',
    path: /^\/api\.xro\/2\.0\/Organisation$/,
    answer: { Organisations: [{ Name: 'Ada' }] },
    refusal: [401, { Title: 'Unauthorized', Status: 401, Detail: 'TokenExpired' }],
    client(account) {
      const xero = account.xero(account.xero(new XeroClient())) // a client can be pointed anew
      assert.equal(xero.readTokenSet().access_token, undefined)
      assert.ok(!inspect(xero, { depth: 5 }).includes(dev.key))
      return async () => (await xero.accountingApi.getOrganisations('a-tenant')).body.organisations?.[0].name
    },
  },
}

/** Connects an account at a fake of the vendor's API. */
async function connect(t: TestContext, vendor: Vendor, redirectsTo = '') {
  const fake = { requests: 0, refusesAll: false }
  const api = await serve(t, async (request, response) => {
    fake.requests++
    const { valid } = await dev.check(request.headers.authorization ?? 'none')
    if (!vendor.path.test(request.url ?? '')) json(response, 400, { message: `unexpected path ${request.url}` })
    else if (redirectsTo) response.writeHead(302, { Location: redirectsTo }).end()
    else if (valid && !fake.refusesAll) json(response, 200, vendor.answer)
    else json(response, ...vendor.refusal)
  })
  const integration = unique(vendor.provider)
  await dev.integration(integration, { provider: vendor.provider, apiBaseUrl: api })
  const reconnect = () => dev.connect(`${integration}/main`, { integration, facts: { instance_url: api } })
  // The helper empties the cache of its own client. An application's client must notice changes by itself.
  const account = new Grantd({ addr: dev.addr, key: dev.key }).account((await reconnect()).name)
  return { account, fake, reconnect, call: await vendor.client(account, api, redirectsTo !== '') }
}

for (const [name, vendor] of Object.entries(vendors)) {
  describe(name, () => {
    test('outlasts an expired token, reports a revoked grant, and goes on after the reconnect', { timeout: 120_000 }, async (t) => {
      const { account, call, reconnect } = await connect(t, vendor)
      assert.equal(await call(), 'Ada')

      await dev.expire(account)
      assert.deepEqual(await Promise.all([call(), call(), call()]), ['Ada', 'Ada', 'Ada'])
      assert.equal((await dev.counts(account)).provider_refreshes, 1)

      await dev.revoke(account)
      await assert.rejects(call, isNeedsReauth)
      await assert.rejects(call, isNeedsReauth)

      await reconnect()
      assert.equal(await call(), 'Ada')
    })

    test('sends no credential to another host after a redirect', { timeout: 120_000 }, async (t) => {
      const seen: unknown[] = []
      const elsewhere = await serve(t, (request, response) => {
        seen.push(request.headers.authorization)
        json(response, 200, vendor.answer)
      })
      const { call } = await connect(t, vendor, elsewhere.replace('127.0.0.1', 'localhost'))
      if (name === 'Slack') await assert.rejects(call, { statusCode: 302 })
      else assert.equal(await call(), 'Ada')
      assert.deepEqual(seen, name === 'Slack' ? [] : [undefined])
    })

    test('gives up if the API refuses the new token too', { timeout: 120_000 }, async (t) => {
      const { call, fake } = await connect(t, vendor)
      fake.refusesAll = true
      await assert.rejects(call, (error) => !isNeedsReauth(error))
      assert.equal(fake.requests, 2)
    })
  })
}

test('Slack does not repeat a request for which grantd has a final error', { timeout: 120_000 }, async () => {
  for (const [status, code] of [[401, 'unauthorized'], [403, 'forbidden'], [404, 'not_found']] as const) {
    const answers = [Response.json(token(1, { api_errors: { ok_field: 'ok' } }))]
    const account = scripted(() => answers.shift() ?? problem(status, code), { maxAge: '0s' }).account('acme/chat')
    await account.token()
    const slack = new WebClient(undefined, { fetch: account.fetch, slackApiUrl: API, retryConfig: { retries: 0 } })
    await assert.rejects(slack.auth.test(), (error: { code: string }) => error.code === 'slack_webapi_platform_error' && codeOf(error) === code)
  }
})

test('AWS signs with the newest credentials of a role, until the account is disconnected', async (t) => {
  let issued = 0
  const sts = await serve(t, (request, response) => {
    const session = request.headers['x-amz-security-token']
    if (session) {
      response.end(`<GetCallerIdentityResponse><GetCallerIdentityResult><UserId>${session}</UserId></GetCallerIdentityResult></GetCallerIdentityResponse>`)
    } else {
      // AWS's SDK asks again for credentials that expire within five minutes.
      const Credentials = { AccessKeyId: 'ASIA1', SecretAccessKey: 'secret', SessionToken: `session-${++issued}`, Expiration: Math.floor(Date.now() / 1000) + 290 }
      json(response, 200, { AssumeRoleResponse: { AssumeRoleResult: { Credentials } } })
    }
  })
  const tenant = unique('aws')
  await dev.grantd.request('PUT', `/v1/integrations/${tenant}`, { body: { provider: 'aws-login', client_id: 'AKIA1', client_secret: 'secret', token_url: sts } })
  const values = { role_arn: 'arn:aws:iam::123456789012:role/reader', external_id: 'an-external-id' }
  await dev.grantd.request('POST', '/v1/accounts', { body: { tenant, id: 'role', integration: tenant, credentials: { type: 'values_exchange', values } } })
  const refresh = () => dev.grantd.request('POST', `/v1/accounts/${tenant}/role/refresh`)

  const account = new Grantd({ addr: dev.addr, key: dev.key, maxAge: '0s' }).account(`${tenant}/role`)
  const aws = new STSClient({ credentials: account.aws, region: 'eu-west-1', endpoint: sts, defaultsMode: 'standard' })
  t.after(() => aws.destroy())
  const call = async () => (await aws.send(new GetCallerIdentityCommand())).UserId

  assert.equal(await call(), 'session-1')
  await refresh()
  assert.equal(await call(), 'session-2')
  await dev.grantd.account(account.name).disconnect()
  await assert.rejects(call, (error) => codeOf(error) === 'disconnected')

  const other = await dev.connect(`${tenant}/other`)
  assert.equal(await other.aws().catch(codeOf), 'wrong_credential')
})
