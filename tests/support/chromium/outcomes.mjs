// Takes <grantd-connections> through the outcomes of a link and of an expired session, and prints what it saw as JSON;
// tests/pages/outcomes_browser_test.go says what it should have seen. Standard input has the JSON object of which
// the names are taken below.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, overflow } from './page.mjs'

const { executable, product, phone, cache, pictures } = JSON.parse(await text(process.stdin))
const browser = await launch(executable, { ignoreDefaultArgs: cache ? ['--disable-back-forward-cache'] : [] })
const device = phone ? { isMobile: true, hasTouch: true, viewport: { width: 360, height: 640 } } : { viewport: { width: 900, height: 600 } }
const context = await browser.newContext({ locale: 'en-GB', ...device })
const saw = { steps: {}, faults: [] }
context.on('weberror', (error) => saw.faults.push(String(error.error())))
if (cache) await context.addInitScript(() => { globalThis.open = () => null }) // A cached page loses the emulated touch screen.
const page = await context.newPage()
await page.goto(product + '/#settings')

const status = (words) => page.getByRole('status').filter({ hasText: words })
const press = (name) => page.getByRole('button', { name, exact: typeof name === 'string' }).first().click()
const focus = () => page.evaluate(() => dispatchEvent(new Event('focus'))) // Playwright gives all windows the focus, so none gets it back

// Playwright's own goBack would wait for a cached page to load.
async function goBack(where) {
  try {
    await where.evaluate(() => history.back())
  } catch (error) {
    const hasLeftAlready = error.message.includes('Execution context was destroyed')
    if (!hasLeftAlready) throw error
  }
}

// takeEvents runs in the page.
function takeEvents() {
  const { events = '[]' } = sessionStorage
  sessionStorage.events = '[]'
  return JSON.parse(events)
}

// note waits for an element, and records its text and the events since the last step. It lets the component load
// again before that, which must not repeat an event.
async function note(step, element) {
  const words = await element.textContent()
  await page.screenshot({ path: join(pictures, step.replaceAll(' ', '-') + '.png') })
  saw.faults.push(...await faults(page, axe))
  if ((await overflow(page)).pixels > 0) saw.faults.push(`${step} is too wide`)
  if (!page.url().endsWith('#settings')) saw.faults.push(`${step} ends at ${page.url()}`)
  await page.evaluate(async () => {
    const { fetch } = globalThis
    for (let i = 0; i < 2; i++) { // The second load begins after the first has had its chance.
      await new Promise((resolve) => {
        globalThis.fetch = (url, options) => fetch(url, options).then((answer) => {
          if (!answer.ok || url.pathname.endsWith('/integrations')) resolve()
          return answer
        }, (error) => {
          resolve()
          throw error
        })
        document.dispatchEvent(new Event('visibilitychange'))
      })
    }
    globalThis.fetch = fetch
  })
  const events = await page.evaluate(takeEvents)
  saw.steps[step] = `${words} [${events.join(', ')}]`
}

// openLink presses a button, and returns the window that shows the link.
async function openLink(button) {
  const opening = phone ? page : page.waitForEvent('popup')
  const windows = context.pages().length
  await page.getByRole('button', { name: button, exact: typeof button === 'string' }).first().click({ clickCount: phone ? 1 : 2 })
  const there = await opening
  await there.waitForURL('**/connect/*')
  if (context.pages().length > windows + 1) saw.faults.push('a double click opens two popups')
  return there
}

// decide answers at the provider, and waits until grantd has dealt with the answer.
async function decide(there, answer) {
  const isLast = (url) => phone ? url.searchParams.has('status') : ['/callback', '/connect/close'].includes(url.pathname)
  await there.getByRole('link', { name: answer, exact: true }).click()
  await there.waitForURL(isLast).catch((error) => { if (!there.isClosed()) throw error })
  if (!phone) await focus()
}

async function connect(button, answer) {
  const there = await openLink(button)
  await there.getByRole('button').click()
  await decide(there, answer)
  return there
}

// The outcomes of a link.
const abandoned = await openLink('Connect: CRM')
if (phone) {
  await goBack(page)
} else {
  await abandoned.close()
  await focus()
}
await note('left', status('Not connected yet'))
await connect('Connect: CRM', 'Fail')
await note('provider fails', status('Try again'))
await connect('Connect: CRM', 'Fail oddly')
await note('unknown code', status('Error code'))
await connect('Connect: CRM', 'Only reading')
await note('withheld', status('Connected'))
await page.reload()
await note('reloaded', page.getByText('Missing permissions'))
for (const lang of ['de', 'es', 'fr', 'it', 'ja', 'nl', 'pl', 'pt', 'sv', 'en']) {
  const row = await page.locator('.missing').elementHandle()
  await page.locator('grantd-connections').evaluate((element, lang) => { element.lang = lang }, lang)
  await row.waitForElementState('hidden')
  if ((await overflow(page)).pixels > 0) saw.faults.push(`${lang} is too wide`)
}
await page.reload() // Those loads have used up the session's rate limit.
const reconnecting = await openLink(/^Reconnect/)
await reconnecting.getByRole('button').click()
if (!phone) await page.reload() // beside the open popup
await decide(reconnecting, 'Allow')
await note('completed', status(/Connected$/))

// The session expires.
const expire = async (renewal) => {
  await page.evaluate((renewal) => { globalThis.renewal = renewal }, renewal)
  await fetch(product + '/expire', { method: 'POST' })
}
// change takes an action from a row's menu, and does something while its dialog is open.
async function change(row, action, name, meanwhile) {
  await press(`More actions: ${row}`)
  await press(`${action}: ${row}`)
  if (name) await page.getByRole('textbox').fill(name)
  await meanwhile?.()
  await press(action)
}
await change('CRM', 'Rename', 'Sales', () => expire('/session'))
await note('renewed rename', status('Renamed'))
await change('CRM, Sales', 'Disconnect', undefined, () => expire('/session'))
await note('renewed disconnect', status('Disconnected'))
await expire('/session')
await connect('Connect: CRM', 'Allow')
await note('renewed connect', status(/Connected$/))

await page.route('**/connections/twin', (route) => route.abort(), { times: 1 })
await change('CRM, Twin', 'Rename', 'Late')
await note('failed rename', status('does not work'))
await change('CRM, Twin', 'Rename', undefined, () => expire(undefined)) // The dialog still has the name.
await note('not renewed', status('Reload'))
await page.locator('grantd-connections').evaluate(async (element) => element.setAttribute('session', await (await fetch('/session', { method: 'POST' })).text()))
saw.steps['late renewal'] = await status('Renamed').textContent()

await change('CRM, Late', 'Disconnect', undefined, () => expire('/session?tenant=globex'))
await note('other tenant', status('does not work'))

await page.reload()
await page.getByRole('button', { name: 'Connect: CRM' }).waitFor()
await expire(undefined)
await focus()
await note('idle', status('Reload'))
if (!phone) { // The empty popup must not stay in front of that message.
  const [popup] = await Promise.all([page.waitForEvent('popup'), press('Connect: CRM')])
  if (!popup.isClosed()) await popup.waitForEvent('close')
  const events = await page.evaluate(takeEvents)
  if (events.join() !== 'expired') saw.faults.push(`a click after the expiry fires [${events}]`)
}
await press('Reload')
await status('Reload').waitFor({ state: 'detached' })
await page.getByRole('button', { name: 'Connect: CRM' }).waitFor()

await context.setOffline(true)
for (let i = 0; i < 2; i++) await Promise.all([page.waitForEvent('console', (m) => m.type() === 'warning'), focus()])
await note('offline', status('does not work'))
await context.setOffline(false)
await focus()
await status('does not work').waitFor({ state: 'detached' })

// Deny, Back, Allow.
const there = await connect('Connect: CRM', 'Deny')
await note('denied', status('denied'))
await goBack(there)
const usedState = there.url()
await there.getByRole('link', { name: 'Allow', exact: true }).click()
await there.waitForURL((url) => url.href !== usedState) // This provider remembers no consent, and asks again.
await decide(there, 'Allow')
await note('allowed after all', status('CRM'))

saw.restored = await page.evaluate(() => Boolean(sessionStorage.restored))
await browser.close()
process.stdout.write(JSON.stringify(saw))
