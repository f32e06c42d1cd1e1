// The helper for applications' tests, as docs/use/testing.md shows it for Vitest.
import { Grantd, isNeedsReauth } from '@grantd/client'
import { startGrantd } from '@grantd/client/testing'
import { afterAll, expect, test } from 'vitest'

const early = new Grantd() // as in a module of the application
const dev = await startGrantd()
afterAll(() => dev.stop())

test('an account outlasts an expired token and an outage of grantd, but not a revoked grant', async () => {
  const account = await dev.connect('acme/crm')
  expect((await early.account('acme/crm').info()).state).toBe('active')
  await dev.expire(account)
  expect((await account.fetch('me')).status).toBe(200)

  await dev.outage('grantd', async () => expect((await account.fetch('me')).status).toBe(200))
  await dev.outage('api', async () => expect((await account.fetch('me')).status).toBe(503))

  await dev.revoke(account)
  expect(await account.fetch('me')).toSatisfy(isNeedsReauth)
})
