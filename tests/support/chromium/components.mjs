// Connects, renames and disconnects accounts with <grantd-connections> on pages with and without
// frameworks, and prints what it saw as JSON; tests/pages/connections_browser_test.go says what it
// should have seen. Standard input has the JSON object of which the names are taken below.
import { spawnSync } from 'node:child_process'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { build } from 'esbuild'
import { launch } from './launch.mjs'
import 'grantd-connections' // which must not fail on a server
import { examineDesign } from './componentdesign.mjs'
import { faults, overflow } from './page.mjs'
import { closedBy } from './person.mjs'

const { executable, node, backend, pictures } = JSON.parse(await text(process.stdin))

// bundle returns a page's module. Frameworks are bundled for production.
async function bundle(contents, alias) {
  const { outputFiles: [{ text }] } = await build({
    stdin: { contents: `globalThis.changes = []\n${contents}`, resolveDir: join(import.meta.dirname, 'components'), loader: 'tsx' }, alias,
    bundle: true, format: 'esm', jsx: 'automatic', minify: true, write: false, define: { 'process.env.NODE_ENV': '"production"', __VUE_OPTIONS_API__: 'true', __VUE_PROD_DEVTOOLS__: 'false', __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: 'false' },
  })
  return text
}
const server = createServer((request, response) => {
  const [, name, file] = request.url.split('?')[0].split('/')
  response.setHeader('Content-Security-Policy', `default-src 'none'; form-action 'none'; script-src 'self'; connect-src ${node}; img-src http://127.0.0.1:*`)
  response.setHeader('Content-Type', file ? 'text/javascript' : 'text/html; charset=utf-8')
  response.end(file ? scripts[name] : `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>${name}</title>
    <main><h1>Settings</h1><div id="here"></div></main><script type="module" src="/${name}/script.js"></script></html>`)
}).listen(0, '127.0.0.1')
await new Promise((resolve) => server.once('listening', resolve))
const product = `http://127.0.0.1:${server.address().port}/`

// config returns the arguments of a page's component, with a session for that page.
async function config(name) {
  const session = await fetch(`${backend}/${name}/?origin=${new URL(product).origin}`)
  return JSON.stringify([node, await session.text()]).slice(1, -1) + ', (account) => changes.push(account)'
}
// React hydrates the page, as in Next.js.
const react = async (name) => `import { hydrateRoot } from 'react-dom/client'
import { renderToString } from 'react-dom/server'
import { Connections } from './react.tsx'
const [server, session, changed] = [${await config(name)}]
const page = <Connections server={server} session={session} changed={changed} />
const here = document.querySelector('#here')
here.innerHTML = renderToString(page)
hydrateRoot(here, page)`
const scripts = {
  plain: await bundle(`import { settings } from './plain.ts'; document.querySelector('#here').append(settings(${await config('plain')}))`),
  react18: await bundle(await react('react18'), { react: 'react18', 'react-dom': 'react-dom18' }),
  react19: await bundle(await react('react19')),
  vue: await bundle(`import { createApp } from 'vue'; import { settings } from './vue.ts'; createApp({ render: settings(${await config('vue')}) }).mount('#here')`),
}

const browser = await launch(executable)
const saw = { complaints: [], changes: {}, faults: [], focus: {}, badDay: {} }
async function visit(name, options) {
  const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 700, height: 700 }, ...options })
  context.on('console', (m) => { if (['error', 'warning'].includes(m.type()) && m.page()?.url().startsWith(product)) saw.complaints.push(m.text()) })
  context.on('weberror', (error) => saw.complaints.push(String(error.error())))
  const page = await context.newPage()
  await page.goto(product + name + '/')
  return page
}

// connect enters an API key in the popup that a button opens, and returns to the page.
async function connect(page, button = 'Connect: Monitors', key = 'good-key') {
  const opening = page.waitForEvent('popup')
  await page.getByRole('button', { name: button, exact: true }).click()
  const popup = await opening
  await popup.getByLabel('API key').fill(key)
  await closedBy(popup, () => popup.getByRole('button').click())
  await page.evaluate(() => dispatchEvent(new Event('focus'))) // Playwright gives all windows the focus, so none gets it back
  await page.getByRole('status').getByText('Connected').waitFor()
  saw.changes[page.url().split('/')[3]] = await page.evaluate(() => globalThis.changes.length)
}

for (const name of ['react18', 'react19', 'vue']) {
  const page = await visit(name)
  await connect(page)
  await page.context().close()
}

// The rest is the same on all pages. The person has only a keyboard.
const page = await visit('plain')
await connect(page, 'Connect: Status Pages', 'ending-key')
const ending = page.getByRole('listitem').filter({ hasText: 'Expires on' })
saw.ending = await ending.innerText()
await connect(page, 'Reconnect: Status Pages, Ops')
await ending.waitFor({ state: 'detached' })
await page.getByRole('button', { name: 'More actions: Status Pages, Ops' }).click()
await connect(page, 'Replace credentials: Status Pages, Ops')
saw.logos = await page.getByRole('listitem').locator('svg, img').evaluateAll((all) => all.map((e) => e.textContent || String(e.naturalWidth)))
for (const colorScheme of ['light', 'dark']) {
  await page.emulateMedia({ colorScheme })
  await page.screenshot({ path: join(pictures, `component-${colorScheme}.png`) })
  saw.faults.push(...await faults(page, axe))
}
async function focus(when) {
  saw.focus[when] = await page.evaluate(() => {
    const { activeElement } = document.querySelector('grantd-connections').shadowRoot
    return activeElement?.ariaLabel ?? activeElement?.textContent
  })
}
// choose takes an action from the menu of the first row that has a name, and presses keys in the dialog that opens.
async function choose(name, button, ...keys) {
  await page.getByRole('button', { name: 'More actions: ' + name }).first().press('Enter')
  for (const key of button === 'Rename' ? ['Tab', 'Tab', 'Enter'] : ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await page.getByRole('dialog').waitFor()
  await focus(button)
  saw.faults.push(...await faults(page, axe))
  await page.screenshot({ path: join(pictures, `component-${button}.png`) })
  for (const key of keys) await page.keyboard.press(key)
  // A closed dialog loses its role at once, but the focus moves only with its close event, which removes it.
  await page.locator('dialog').waitFor({ state: 'detached' })
}
await choose('Monitors', 'Rename', 'ControlOrMeta+A', 'W', 'Enter')
await page.getByRole('status').getByText('Monitors, W: Renamed').waitFor()
await focus('renamed')
await choose('Monitors, W', 'Disconnect', 'Enter')
await focus('cancelled')
await choose('Monitors, W', 'Disconnect', 'Tab', 'Enter')
await page.getByRole('status').getByText('Monitors, W: Disconnected').waitFor()
await focus('disconnected')
await page.setViewportSize({ width: 320, height: 640 })
saw.overflow = (await overflow(page)).pixels
await page.screenshot({ path: join(pictures, 'component-phone.png') })

// On bad days. The page has a node of its own and a clock that stands, so that it does only what it is told.
page.context().removeAllListeners('console')
await page.clock.install({ time: 0 })
await page.clock.pauseAt(864e5)
await page.evaluate(() => {
  document.querySelector('grantd-connections').remove()
  console.warn = (...words) => { day.warning = words.join(' ') }
  globalThis.open = () => ({ close() {} })
  const answer = (status, value) => ({ status, ok: status < 300, json: async () => value })
  globalThis.fetch = async ({ pathname }, { method, headers, body }) => {
    day.requests++
    if (day.down) throw new TypeError('Failed to fetch')
    if (headers.Authorization !== 'Bearer ' + day.key) return answer(401, { detail: 'This session has ended.' })
    if (pathname.endsWith(':confirm')) {
      day.confirmations++
      return day.confirmed ? answer(200, day.confirmed) : answer(404, { detail: 'Not found.' })
    }
    if (method === 'POST') {
      day.link = body
      return answer(201, { id: 'ln_1', account: 'acme/new' + ++day.links, expires_at: '2100-01-01' })
    }
    if (pathname.endsWith('/ln_1')) return day.result ? answer(200, day.result) : answer(404, { detail: 'Not found.' })
    if (method === 'DELETE' && day.accounts.pop()) return answer(204)
    if (method !== 'GET' || !pathname.startsWith('/v1/')) return answer(404, { detail: 'Not found.' })
    return answer(200, { connections: day.accounts.map((account) => ({ account, name: day.name, state: 'active', ...day.special?.[account] })), integrations: [{ integration: 'crm', name: 'CRM', ...day.offer }], allow: ['connect', 'disconnect'] })
  }
})
const component = page.locator('grantd-connections')
const press = (name) => page.getByRole('button', { name, exact: true }).click()
// happen runs a function in the page, and lets some time pass.
async function happen(what, argument) {
  await page.evaluate(what, argument)
  await page.clock.runFor(1000)
}
// begin shows a new component with one account. differences are those from a good day.
const begin = (differences) => happen((differences) => {
  globalThis.c?.remove()
  globalThis.day = { server: 'http://127.0.0.1', key: 'good', name: 'CRM', accounts: ['a'], links: 0, confirmations: 0, requests: 0, changes: [], ...differences }
  globalThis.c = document.createElement('grantd-connections')
  c.setAttribute('server', day.server)
  c.setAttribute('session', 'good')
  c.addEventListener('grantd-change', (event) => day.changes.push(event.detail.account))
  document.querySelector('#here').append(c)
}, differences)
// note records the number of accounts that are shown, and the status.
async function note(when) {
  saw.badDay[when] = `${await component.locator('.state').count()} ${await component.getByRole('status').textContent()}`.trim()
}

await begin({ key: 'other' })
saw.badDay.cause = await page.evaluate(() => day.warning)
await begin({ server: ' http://127.0.0.1/ ' })
await note('blanks')

await begin()
await happen(() => {
  Object.assign(day, { key: 'other', requests: 0 })
  c.addEventListener('grantd-expired', () => c.setAttribute('session', 'Please sign in'))
  dispatchEvent(new Event('focus'))
})
saw.badDay.refusals = await page.evaluate(() => String(day.requests))
await begin()
await happen(() => {
  c.shadowRoot.querySelector('.available button').click()
  c.remove()
  day.requests = 0
})
await page.clock.runFor(12e4)
saw.badDay.removed = await page.evaluate(() => String(day.requests))

await begin()
await happen(() => c.setAttribute('session', 'of-another'))
await note('other session')
await happen(() => c.setAttribute('session', 'good'))
await note('first session')
await happen(() => c.removeAttribute('session'))
await note('no session')

async function disconnect(meanwhile) {
  await begin()
  await happen(meanwhile)
  await press('More actions: CRM')
  await press('Disconnect: CRM')
  await press('Disconnect')
  await component.locator('dialog').waitFor({ state: 'detached' })
  await page.clock.runFor(1000)
}
await disconnect(() => {
  day.key = 'new'
  c.addEventListener('grantd-expired', () => c.setAttribute('session', day.key))
})
await note('renewed')
await disconnect(() => { day.accounts = [] })
await note('gone')
await begin()
await press('Connect: CRM')
await press('Connect: CRM')
await happen(() => {
  Object.assign(day, { accounts: ['a', 'new1'], down: true })
  dispatchEvent(new Event('focus'))
})
await note('down')
await happen(() => {
  day.down = false
  dispatchEvent(new Event('focus'))
})
await note('first window')
saw.badDay.changes = await page.evaluate(() => day.changes.join())

// Links, and what becomes of them.
const lastLink = () => page.evaluate(() => day.link)
// returnWith lets the person come back from the link's window after the day has changed.
const returnWith = (differences) => happen((differences) => {
  Object.assign(day, differences)
  dispatchEvent(new Event('focus'))
}, differences)
await begin()
await press('Connect: CRM')
saw.badDay['usual link'] = await lastLink()
await happen(() => Object.entries({ duplicates: 'reconnect', 'choose-organisation': '', 'omit-hint': 'true' }).forEach((entry) => c.setAttribute(...entry)))
await press('Connect: CRM')
saw.badDay.attributes = await lastLink()
for (const reason of ['wrong_user', 'not_confirmed', 'new_reason']) {
  await returnWith({ result: { status: 'error', reason, account: 'acme/new2' } })
  await returnWith({})
  await note(reason)
}
await returnWith({ result: { status: 'success', account: 'acme/a' } })
await note('same account')

await begin({ special: { a: { state: 'needs_reauth', can_reconnect: true } } })
await press('Connect: CRM')
await returnWith({ result: { status: 'error', reason: 'already_connected', account: 'acme/a' } })
saw.badDay['dead twin'] = (await page.getByRole('dialog').getByRole('button').allTextContents()).join('|')
await page.evaluate(() => { day.result = { status: 'pending' } }) // The person tries again in the link's own window.
await page.clock.runFor(6000)
await component.locator('dialog').waitFor({ state: 'detached' })
await note('in the window')

await begin({ offer: { ends_earlier_tokens: true } })
await press('Connect: CRM')
await returnWith({ result: { status: 'error', reason: 'already_connected', account: 'acme/a' } })
saw.badDay['one token'] = (await page.getByRole('dialog').getByRole('button').allTextContents()).join('|')

await begin({ special: { a: { state: 'needs_reauth', can_reconnect: true, holder: { name: 'Ada' } } } })
await press('Reconnect: CRM, Ada')
await note('whose')

// A code that is for another element's session is sent once. One whose account is not stored yet is sent again.
await page.evaluate(() => history.replaceState(null, '', '?tab=2&grantd_code=c1'))
await begin()
await returnWith({})
saw.badDay['foreign code'] = await page.evaluate(() => `${day.confirmations} confirmation, ${location.search}`)
await note('unconfirmed')
await page.evaluate(() => history.replaceState(null, '', '?grantd_code=c2'))
await begin({ confirmed: { status: 'pending' } })
saw.badDay['pending code'] = await page.evaluate(() => location.search)
await page.evaluate(() => { day.confirmed = { status: 'success', account: 'acme/a' } })
await page.clock.runFor(6000)
await note('own code')

await begin({ accounts: ['team', 'mine', 'dead'], special: { team: { name: 'Team', shared: true }, dead: { name: 'Wiki', shared: true, state: 'needs_reauth' } } })
saw.badDay.shared = (await component.locator('.attention, .connected').locator('.name, .description, .state, button').allTextContents()).join('|')

await begin({ name: '𠮷野家 ' + 'W'.repeat(80) })
saw.badDay.initials = await component.locator('svg').first().textContent()
await page.getByRole('button', { name: 'More actions' }).click()
await page.getByRole('button', { name: 'Disconnect' }).click()
saw.overflow += await page.getByRole('dialog').evaluate((e) => e.scrollWidth - e.clientWidth + Math.max(0, Math.ceil(e.getBoundingClientRect().right - innerWidth)))

saw.design = await examineDesign(browser, pictures)

await browser.close()
server.close()

// The types are right for both versions of React.
for (const project of ['tsconfig.json', 'react18.json']) {
  const { stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '--project', 'components/' + project], { encoding: 'utf8' })
  saw.complaints.push(...stdout.split('\n').filter(Boolean))
}
process.stdout.write(JSON.stringify(saw))
