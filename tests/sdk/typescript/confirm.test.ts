// Runs the manual's handler for a link's confirmUrl as it is printed.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { findError } from '@grantd/client'
import { dev, unique } from './node.js'
import { app, consent } from './person.js'

type Handler = (request: object, response: object) => Promise<void>

/** Returns a function that calls a page's handler, and returns its status and its text or location. */
function handlerOf(page: string): (session: object, code?: string) => Promise<string> {
  const manual = readFileSync(new URL(`../../../../docs/${page}`, import.meta.url), 'utf8')
  const [source] = /^app\.get\('\/confirm'.*?^}\)$/ms.exec(manual) ?? assert.fail(`${page} has no handler`)
  const run = new Function('app', 'grantd', 'findError', 'requireSignIn', `return ${source}`)
  const handler = run({ get: (...args: unknown[]) => args.at(-1) }, dev.grantd, findError) as Handler
  return async (session, code) => {
    let said = 'nothing'
    const reply = (status: number) => ({ status: reply, send: (text: string) => (said = `${status} ${text}`) })
    await handler({ session, query: { code } }, { ...reply(200), redirect: (status: number, url: string) => reply(status).send(url) })
    return said
  }
}

test("the manual's handler answers each outcome of a confirmation", async (t) => {
  const confirm = handlerOf('use/typescript.md')
  const tenant = unique('confirm')
  await dev.integration(tenant, { settings: { return_origins: [app] } })
  const code = async (user: string, returnUrl?: string) =>
    consent(await dev.grantd.link({ tenant, integration: tenant, user, returnUrl, confirmUrl: `${app}/confirm` }))

  assert.match(await confirm({ tenant, user: 'ada' }), /^400 /)
  assert.match(await confirm({ tenant, user: 'bob' }, await code('ada')), /^400 /)
  assert.match(await confirm({ tenant, user: 'bob' }, await code('bob', `${app}/settings`)), /^303 .*\/settings\?.*status=success/)

  const waiting = await code('ada')
  t.after(() => dev.control('DELETE', '/outages/grantd'))
  await dev.control('PUT', '/outages/grantd')
  assert.match(await confirm({ tenant, user: 'ada' }, waiting), /^503 /)
  await dev.control('DELETE', '/outages/grantd')
  assert.match(await confirm({ tenant, user: 'ada' }, waiting), /^200 .*close this window/)
})
