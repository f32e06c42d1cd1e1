// Each vendor's real SDK with the line that docs/use/typescript.md shows, and the answers of a fake of its API.
import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { inspect } from 'node:util'
import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts'
import { drive } from '@googleapis/drive'
import type { Account, Fetch } from '@grantd/client'
import { Client as HubSpot } from '@hubspot/api-client'
import { Client as Graph } from '@microsoft/microsoft-graph-client'
import { WebClient } from '@slack/web-api'
import { Dropbox } from 'dropbox'
import { Connection } from 'jsforce'
import jsforce1 from 'jsforce-1'
import { Octokit } from 'octokit'
import { WebClient as WebClient7 } from 'slack-web-api-7'
import { XeroClient } from 'xero-node'
import { XeroClient as XeroClient19 } from 'xero-node-19'
import { dev, json } from './node.js'

type Reply = [status: number, body: object | string]

export interface Vendor {
  provider: string
  /** The path that the call must reach. */
  path: RegExp
  /** The API's answer, with the text `Ada` in it. */
  answer: object | string
  headers?: Record<string, string>
  refusal: Reply
  /** The answer to a token that lacks a scope, if it is no plain 403. */
  denial?: Reply
  /** Makes the vendor's client, and returns a call of it that reads the text. Some SDKs retry a failure for half an hour. */
  client(account: Account, api: string, noRetries: boolean): Promise<() => Promise<unknown>> | (() => Promise<unknown>)
}

export const vendors: Record<string, Vendor> = {
  fetch: plain((account) => account.fetch),
  proxy: plain((account) => account.proxy),
  'jsforce 3': jsforce(Connection),
  'jsforce 1': jsforce(jsforce1.Connection),
  'Slack 8': slack((account, options) => new WebClient(undefined, { fetch: account.fetch, ...options })),
  'Slack 7': slack((account, options) => new WebClient7(undefined, { adapter: account.slackAdapter(), ...options })),
  HubSpot: {
    provider: 'hubspot',
    path: /^\/crm\/v3\/objects\/contacts\/1/,
    answer: { id: '1', properties: { firstname: 'Ada' } },
    refusal: [401, { status: 'error', category: 'EXPIRED_AUTHENTICATION' }],
    client(account) {
      const hubspot = new HubSpot(account.hubspot())
      return async () => withoutKey(await hubspot.crm.contacts.basicApi.getById('1')).properties.firstname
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
    client(account, api, noRetries) {
      // All clients share the throttle, which would wait for an hour after a test has set the clock back.
      const octokit = new Octokit({ request: { fetch: account.fetch }, baseUrl: api, retry: { enabled: !noRetries }, throttle: { enabled: false } })
      return async () => (await octokit.rest.users.getAuthenticated()).data.login
    },
  },
  'Xero 21': xero(XeroClient),
  'Xero 19': xero(XeroClient19),
  Dropbox: {
    provider: 'dropbox',
    path: /^\/2\/files\/download$/,
    answer: 'Ada',
    headers: { 'Dropbox-API-Result': '{}' },
    refusal: [401, { error_summary: 'expired_access_token/' }],
    denial: [401, { error_summary: 'missing_scope/.' }],
    client(account, api) {
      // The SDK has no setting for an address without TLS.
      const dropbox = new Dropbox({ fetch: (url: string, init: RequestInit) => account.fetch(api + new URL(url).pathname, init) })
      return async () => ((await dropbox.filesDownload({ path: '/name' })).result as { fileBinary?: Buffer }).fileBinary?.toString()
    },
  },
}

export const aws: Vendor = {
  provider: 'aws-login',
  path: /^\/$/,
  answer: '<GetCallerIdentityResponse><GetCallerIdentityResult><UserId>Ada</UserId></GetCallerIdentityResult></GetCallerIdentityResponse>',
  refusal: [403, '<ErrorResponse><Error><Code>ExpiredToken</Code></Error></ErrorResponse>'],
  client(account, api) {
    const sts = new STSClient({ credentials: account.aws, region: 'eu-west-1', endpoint: api, defaultsMode: 'standard' })
    return async () => (await sts.send(new GetCallerIdentityCommand())).UserId
  },
}

/** Answers in the name of a vendor's API. */
export function reply(response: ServerResponse, { headers }: Vendor, [status, body]: Reply): void {
  if (typeof body === 'string') response.writeHead(status, headers).end(body)
  else json(response, status, body)
}

export function withoutKey<T>(value: T): T {
  assert.ok(!inspect(value, { depth: 12, maxStringLength: null }).includes(dev.key), 'the grantd API key is printed')
  return value
}

function plain(fetchOf: (account: Account) => Fetch): Vendor {
  return {
    provider: 'github-app',
    path: /^\/name$/,
    answer: 'Ada',
    refusal: [401, {}],
    client: (account) => async () => {
      const response = withoutKey(await fetchOf(account)('name'))
      if (!response.ok) throw new Error('the call has failed', { cause: response })
      return response.text()
    },
  }
}

function slack(create: (account: Account, options: object) => WebClient | WebClient7): Vendor {
  return {
    provider: 'slack',
    path: /^\/auth\.test$/,
    answer: { ok: true, user: 'Ada' },
    refusal: [200, { ok: false, error: 'token_expired' }],
    denial: [200, { ok: false, error: 'missing_scope' }],
    client(account, api, noRetries) {
      const client = create(account, { slackApiUrl: api, ...(noRetries && { retryConfig: { retries: 0 } }) })
      return async () => (await client.auth.test()).user
    },
  }
}

function xero(Client: typeof XeroClient | typeof XeroClient19): Vendor {
  return {
    provider: 'xero',
    path: /^\/api\.xro\/2\.0\/Organisation$/,
    answer: { Organisations: [{ Name: 'Ada' }] },
    refusal: [401, { Title: 'Unauthorized', Status: 401, Detail: 'TokenExpired' }],
    client(account) {
      const client = withoutKey(account.xero(account.xero(new Client()))) // a client can be pointed anew
      assert.equal(client.readTokenSet().access_token, undefined)
      return async () => withoutKey(await client.accountingApi.getOrganisations('a-tenant')).body.organisations?.[0].name
    },
  }
}

function jsforce(Client: typeof Connection): Vendor {
  return {
    provider: 'salesforce',
    path: /^\/services\/data\/v[\d.]+\/query\?/,
    answer: { totalSize: 1, done: true, records: [{ Name: 'Ada' }] },
    refusal: [401, [{ errorCode: 'INVALID_SESSION_ID', message: 'Session expired or invalid' }]],
    async client(account) {
      const salesforce = await account.jsforce(Client)
      return async () => (await salesforce.query<{ Name: string }>('SELECT Name FROM Contact')).records[0].Name
    },
  }
}
