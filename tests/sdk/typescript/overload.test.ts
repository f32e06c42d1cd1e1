import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { scripted, stopClocks, token } from './scripted.js'

const overloaded = () => Response.json({ code: 'overloaded', cause: 'overloaded' }, { status: 503, headers: { 'Retry-After': '20' } })

describe('overload', () => {
  for (const [random, remaining, pause] of [[0, 600, 20], [0.75, 600, 35], [0.75, 28, 23]] as const) {
    test(`postpones the renewal of a cached token by ${pause} seconds`, async (t) => {
      const clocks = stopClocks(t)
      t.mock.method(Math, 'random', () => random)
      let requests = 0
      const account = scripted(() => (++requests === 1 ? Response.json(token(1)) : overloaded())).account('acme/crm')
      for (const [seconds, want] of [[0, 1], [3600 - remaining, 2], [pause - 1, 2], [1, 3]] as const) {
        clocks.pass(seconds)
        assert.deepEqual([await account.token({ minTtl: '1m' }).then(({ generation }) => generation), requests], [1, want])
      }
    })
  }

  test('spreads callers without a token, and refuses none after Retry-After', async (t) => {
    const clocks = stopClocks(t)
    const random = t.mock.method(Math, 'random', () => 0.75)
    let requests = 0
    const account = scripted(() => (++requests === 1 ? overloaded() : Response.json(token(1)))).account('acme/crm')
    await assert.rejects(account.token(), { code: 'overloaded', status: 503, retryAfter: 35 })
    clocks.pass(19)
    random.mock.mockImplementation(() => 0)
    await assert.rejects(account.token(), { code: 'overloaded', waitCause: 'overloaded', retryAfter: 20 })
    clocks.pass(1)
    assert.equal(await account.accessToken(), 'token-1')
  })

  test('does not hold back a request with a smaller minTtl', async () => {
    let requests = 0
    const account = scripted(() => (++requests === 1 ? overloaded() : Response.json(token(1)))).account('acme/crm')
    await assert.rejects(account.token({ minTtl: '10m' }), { code: 'overloaded' })
    assert.equal(await account.accessToken(), 'token-1')
  })

  test('spreads event streams', async (t) => {
    t.mock.method(Math, 'random', () => 0.75)
    const stop = new AbortController()
    const { setTimeout } = globalThis
    t.mock.method(globalThis, 'setTimeout', (callback: () => void, ms: number) => {
      if (ms >= 20_000 && ms <= 40_000) stop.abort(ms)
      return setTimeout(callback, ms)
    })
    for await (const event of scripted(overloaded).events({}, { signal: stop.signal })) assert.fail(event.type)
    assert.equal(stop.signal.reason, 35_000)
  })
})
