// Runs the cases in client/cases, which the clients for Go and Python run too.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { describe, test, type TestContext } from 'node:test'
import { inspect } from 'node:util'
import { errorOfResponse, Grantd, GrantdError, Secret, verifyWebhook } from '@grantd/client'
import type { Account, Change, Narrowing, Token } from '@grantd/client'
import { dev, json, serve, unique } from './node.js'
import { API, scripted, token } from './scripted.js'

interface Step {
  do: string
  expect?: unknown
  error?: unknown
  save?: Record<string, string>
  times?: number
  account: string
  addrs?: string[]
  body?: never
  body_hex?: string
  deadline?: number
  form?: boolean
  generation: number
  headers?: Record<string, string>
  id: string
  integration: string
  key?: string
  max_age?: number
  method?: string
  min_ttl?: number
  narrowing?: Narrowing
  now: number
  path: string
  rate_limit_wait?: number
  seconds: number
  secrets: string[]
  stream?: boolean
  tenant?: string
  timeout?: number
  type: 'integrated_account:reassigned' | 'integrated_account:unverified'
  url: string
  user?: string
  way: 'token' | 'direct' | 'proxy'
}

/** The state of one case. */
class Run {
  #grantd = new Grantd({ addr: dev.addr, key: dev.key })
  readonly #accounts = new Map<string, Account>()
  readonly #tokens = new Map<string, Token>()
  readonly #stop = new AbortController()
  #follower?: AsyncGenerator<Change, void>
  readonly #variables: Record<string, unknown> = {
    tenant: unique('case'),
    addr: dev.addr,
    key: dev.key,
    provider_url: dev.providerUrl,
    api_url: dev.apiUrl,
    elsewhere_url: dev.providerUrl.replace('127.0.0.1', 'localhost'),
    dead_url: 'http://127.0.0.1:2', // fetch does not even try port 1
  }
  #suspended = 0

  constructor(t: TestContext, variables: Record<string, string>) {
    for (const [name, value] of Object.entries(variables)) this.#variables[name] = this.#expand(value)
    const { now } = Date
    t.mock.method(Date, 'now', () => now() + this.#suspended)
  }

  readonly #operations: Partial<Record<string, (step: Step) => unknown>> = {
    control: ({ method = 'POST', path, body }) => dev.control(method, path, body),
    admin: ({ method = 'POST', path, body }) => dev.grantd.request(method, path as `/${string}`, { body }),
    client: ({ key = dev.key, addrs = [dev.addr], timeout = 60 }) => {
      this.#grantd = new Grantd({ addr: addrs, key, timeout: `${timeout}s` })
      this.#accounts.clear()
    },
    token: async (step) => this.#keep(step, await this.#account(step).token()),
    refused: async (step) => {
      const refused = this.#tokens.get(`${step.account} ${inspect(step.narrowing)} ${step.generation}`) ?? assert.fail('no step has returned that generation')
      return this.#keep(step, await this.#account(step).refused(refused))
    },
    request: async (step) => resultOf(await this.#account(step).fetch(step.url, initOf(step))),
    proxy: async (step) => resultOf(await this.#account(step).proxy(step.path, initOf(step))),
    call: async (step) => {
      const account = this.#account(step)
      const signal = step.deadline ? AbortSignal.timeout(step.deadline * 1000) : undefined
      try {
        if (step.way === 'token') return await account.token({ signal }).then(() => ({ status: 200 }))
        const result = await resultOf(await { direct: account.fetch, proxy: account.proxy }[step.way](`${dev.apiUrl}/things`, { ...initOf(step), signal }))
        return { ...result, has_body: JSON.stringify(result).includes(step.body ?? '') }
      } catch (error) {
        throw error === signal?.reason ? new GrantdError('deadline', 'The signal has aborted.') : error
      }
    },
    suspend: ({ seconds }) => (this.#suspended += seconds * 1000),
    find: async ({ integration, tenant, user }) => ({ account: (await this.#grantd.find({ integration, tenant, user })).name }),
    link: ({ body }) => this.#grantd.link(camelCase(body)),
    confirm_link: ({ body }) => this.#grantd.confirmLink(member(body, 'code'), camelCase(body)),
    link_result: ({ id }) => this.#grantd.linkResult(id),
    // These use another object than the one with the cached token.
    info: ({ account }) => this.#grantd.account(account).info(),
    disconnect: ({ account }) => this.#grantd.account(account).disconnect(),
    delete_user: ({ tenant, user }) => this.#grantd.request('DELETE', `/v1/tenants/${String(tenant)}/users/${String(user)}`),
    clear_cache: ({ account }) => this.#grantd.account(account).clearCache(),
    session: ({ body }) => this.#grantd.session(camelCase(body)),
    mint_key: ({ body }) => this.#grantd.mintKey(camelCase(body)),
    exchange: (step) => this.#account(step).exchange(camelCase(step.body)),
    follow: ({ tenant, integration }) => {
      this.#follower = this.#grantd.follow({ tenant, integration }, { signal: this.#stop.signal })
    },
    next: async () => (await this.#follower?.next())?.value,
    event: async ({ account, type }) => {
      const events = this.#grantd.events({ after: 'start', account, types: [type] }, { signal: this.#stop.signal })
      assert.equal((await events.next()).value?.type, type)
      await events.return()
    },
    verify_webhook: ({ body = '', headers = {}, secrets, now }) => verifyWebhook(body, headers, secrets, { now: new Date(now * 1000) }),
    verify_provider_webhook: ({ integration, body, body_hex: hex = '', headers = {}, method, url }) =>
      this.#grantd.verifyProviderWebhook(integration, { body: body ?? Buffer.from(hex, 'hex'), headers, method, url }),
    prints: async (step) => {
      const account = this.#account(step)
      const token = await account.token()
      const text = [token, account, this.#grantd].flatMap((value) => [inspect(value, { depth: null, showHidden: true }), JSON.stringify(value)]).join()
      for (const secret of [await account.accessToken(), dev.key]) assert.ok(!text.includes(secret), text)
    },
  }

  async step(template: Step): Promise<void> {
    const step = JSON.parse(JSON.stringify(template), (_, value: unknown) => (typeof value === 'string' ? this.#expand(value) : value)) as Step
    const operation = this.#operations[step.do] ?? assert.fail(`unknown operation ${step.do}`)
    for (const outcome of await Promise.allSettled(Array.from({ length: step.times ?? 1 }, async () => operation(step)))) {
      if (outcome.status === 'rejected') {
        const error: unknown = outcome.reason
        if (!step.error || !(error instanceof GrantdError)) throw error
        assertMatches({ code: error.code, status: error.status, reason: error.reason, missing_scopes: error.missingScopes, retry_after: error.retryAfter, link: revealed(error.link) }, step.error, 'error')
        continue
      }
      const result = revealed(outcome.value)
      assert.ok(!step.error, `got ${inspect(result)} and no error`)
      if ('expect' in step) assertMatches(result, step.expect, 'result')
      for (const [name, path] of Object.entries(step.save ?? {})) this.#variables[name] = path.split('.').reduce(member, result)
    }
  }

  async close(): Promise<void> {
    this.#stop.abort()
    await this.#follower?.return()
    for (const outage of ['token', 'api', 'grantd']) await dev.control('DELETE', `/outages/${outage}`)
  }

  #expand(value: string): string {
    return value.replace(/\$\{(\w+)\}/g, (_, name: string) => String(this.#variables[name] ?? assert.fail(`no variable ${name}`)))
  }

  #account({ account: name, narrowing, min_ttl: minTtl = 30, max_age: maxAge = 300, rate_limit_wait: wait = 0 }: Step): Account {
    const account = this.#accounts.get(name) ?? this.#grantd.account(name, { minTtl: `${minTtl}s`, maxAge: `${maxAge}s`, rateLimitWait: `${wait}s` })
    this.#accounts.set(name, account)
    return narrowing ? account.narrow(narrowing) : account
  }

  #keep({ account, narrowing }: Step, token: Token): Token {
    this.#tokens.set(`${account} ${inspect(narrowing)} ${token.generation}`, token)
    return token
  }
}

/** The server behind the variable `broken_url`. */
async function brokenNode(request: IncomingMessage, response: ServerResponse): Promise<void> {
  await text(request)
  const [, code = '', status, denied] = request.url?.split('/') ?? []
  if (code === 'cut') response.destroy()
  else if (code === 'forbids' && request.headers.authorization === `Bearer ${denied}`) json(response, Number(status), { ok: false, error: 'missing_scope' })
  else if (code === 'forbids') json(response, 200, { ok: true })
  else if (code === 'bad_gateway') json(response, 502, {})
  else if (code === 'default_token') json(response, 200, token(1))
  else if (code === 'refused_refresh') json(response.setHeader('Grantd-Error', 'overloaded').setHeader('Retry-After', 60), 503, { code: 'overloaded', cause: 'overloaded' })
  else if (code !== 'hang') json(response.setHeader('Grantd-Error', code), 503, { code })
}

function combinations(each: Record<string, string[]> = {}): Record<string, string>[] {
  return Object.entries(each).reduce((all, [name, values]) => all.flatMap((earlier) => values.map((value) => ({ ...earlier, [name]: value }))), [{}])
}

function initOf({ method, headers, body, stream, form }: Step): RequestInit {
  if (form) {
    const fields = new FormData()
    fields.set('file', new Blob([body ?? '']))
    return { method, headers, body: fields }
  }
  return { method, headers, body, ...(stream && { body: new Blob([body ?? '']).stream(), duplex: 'half' }) }
}

async function resultOf(response: Response): Promise<object> {
  const error = errorOfResponse(response)
  if (error) throw error
  return { status: response.status, json: await response.json().catch(() => null) }
}

function camelCase(fields: object = {}): never {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()), value])) as never
}

function revealed(value: unknown): unknown {
  if (value instanceof Secret) return value.reveal()
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, revealed(inner)]))
}

function member(value: unknown, name: string): unknown {
  return (value as Record<string, unknown> | undefined)?.[name]
}

function assertMatches(value: unknown, pattern: unknown, path: string): void {
  if (typeof pattern !== 'object' || pattern === null) {
    assert.equal(value ?? null, pattern, `${path} is ${inspect(value)}, and not ${inspect(pattern)}`)
    return
  }
  assert.ok(typeof value === 'object' && value !== null, `${path} is ${inspect(value)}`)
  if (Array.isArray(pattern)) assertMatches(member(value, 'length'), pattern.length, `${path}.length`)
  for (const [name, inner] of Object.entries(pattern)) assertMatches(member(value, name), inner, `${path}.${name}`)
}

interface CaseFile {
  cases?: { name: string; each?: Record<string, string[]>; steps: Step[] }[]
  answers?: { name: string; rule: object | null; status: number; headers?: Record<string, string>; body?: string; refused: boolean }[]
}

const folder = new URL('../../../../client/cases/', import.meta.url)

for (const file of readdirSync(folder).filter((name) => name.endsWith('.json'))) {
  const { cases = [], answers = [] } = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as CaseFile
  assert.ok(cases.length + answers.length > 0, `${file} has nothing that this runner knows`)

  describe(file, () => {
    for (const { name, steps, values } of cases.flatMap((one) => combinations(one.each).map((values) => ({ ...one, values })))) {
      test([name, ...Object.values(values)].join(', '), { timeout: 120_000 }, async (t) => {
        const run = new Run(t, { broken_url: await serve(t, brokenNode), ...values })
        t.after(() => run.close())
        for (const [index, step] of steps.entries()) {
          await run.step(step).catch((cause: unknown) => {
            throw new Error(`step ${index + 1}, ${JSON.stringify(step)}`, { cause })
          })
        }
      })
    }

    for (const { name, rule, status, headers, body = '', refused } of answers) {
      test(name, async () => {
        let reported = false
        const bytes = Buffer.from(body)
        const grantd = scripted(({ url }) => {
          if (url.startsWith(API)) return new Response(body ? bytes : null, { status, headers: { 'Content-Length': String(bytes.length), ...headers } })
          reported ||= url.includes('/refresh')
          return Response.json(reported ? { token: token(2) } : token(1, { api_errors: rule ?? undefined }))
        })
        const response = await grantd.account('acme/crm').fetch('things', { redirect: 'manual' })
        assert.equal(reported, refused)
        assert.deepEqual(Buffer.from(await response.arrayBuffer()), bytes)
      })
    }
  })
}
