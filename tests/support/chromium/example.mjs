// Uses an application of client/examples as the reader of the tutorial does: it connects, revokes the
// grant at the demo provider, and reconnects. It prints as JSON what the page said after each step.
// Standard input has the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { launch } from './launch.mjs'

const { executable, app, provider, grantd, key } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const page = await (await browser.newContext()).newPage()
const seen = []

// reloadUntil reloads the page, which does not refresh itself, until a condition holds.
async function reloadUntil(condition) {
  const deadline = Date.now() + 150_000
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`the page still says:\n${await page.locator('body').innerText()}`)
    await pause(300)
    await page.goto(app)
  }
}

const status = () => page.getByRole('status').innerText()
const syncs = async () => Number((await page.locator('#synced').allInnerTexts()).join().match(/^Synced (\d+) times as \S/)?.[1] ?? 0)

async function connect(button) {
  const before = await syncs()
  await page.getByRole('button', { name: button, exact: true }).click()
  await page.waitForURL(`${grantd}/connect/**`)
  await page.getByRole('button').click()
  await page.getByRole('button', { name: 'Allow' }).click()
  await page.waitForURL((url) => url.origin === app)
  await reloadUntil(async () => (await status()) === 'Syncing' && (await syncs()) > before)
  seen.push(await status())
}

await page.goto(app)
seen.push(await status())
await connect('Connect')

// Nobody tells grantd. The job's next request is refused, and its report makes grantd find out.
const token = await (await fetch(`${grantd}/v1/accounts/acme/crm/token`, { headers: { Authorization: `Bearer ${key}` } })).json()
const revoked = await fetch(`${provider}/revoke`, {
  method: 'POST',
  headers: { Authorization: `Basic ${btoa('demo-basic:demo-basic-secret')}` },
  body: new URLSearchParams({ token: token.access_token }),
})
if (!revoked.ok) throw new Error(`the provider answered the revocation with ${revoked.status}`)
const notices = page.locator('#notices li')
await reloadUntil(async () => (await status()) === 'Paused' && (await notices.count()) > 0)
seen.push(await status(), ...(await notices.allInnerTexts()))

await connect('Reconnect')
await reloadUntil(async () => (await notices.count()) === 0)

const forged = await fetch(`${app}/webhook`, {
  method: 'POST',
  headers: { 'webhook-id': 'forged', 'webhook-timestamp': String(Math.floor(Date.now() / 1000)), 'webhook-signature': 'v1,AAAA' },
  body: '{}',
})
seen.push(`forged webhook: ${forged.status}`)

process.stdout.write(JSON.stringify(seen))
await browser.close()
