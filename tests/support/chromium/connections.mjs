// Uses <grantd-connections> on a product's page as customers do, and prints what it saw as
// JSON; tests/pages/connections_browser_test.go says what it should have seen. Standard input has
// the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, overflow, walk } from './page.mjs'
import { closedBy, consent, logIn } from './person.mjs'

const { executable, product, logins, pictures } = JSON.parse(await text(process.stdin))
// The browser blocks popups, as it does for people.
const browser = await launch(executable, { ignoreDefaultArgs: ['--disable-popup-blocking'] })
const saw = { complaints: [], texts: {}, faults: [] }

// visit opens the product's page in a browser of its own.
async function visit(options, prepare, place = '') {
  const context = await browser.newContext({ locale: 'en-GB', ...options })
  context.on('console', (m) => {
    // The browser cancels the requests of a page that it leaves. If any other request failed, rows would be missing.
    const cancelled = m.text().endsWith('Failed to fetch')
    if (['error', 'warning'].includes(m.type()) && m.page()?.url().startsWith(product) && !cancelled) saw.complaints.push(m.text())
  })
  context.on('weberror', (error) => saw.complaints.push(String(error.error())))
  if (prepare) await context.addInitScript(prepare)
  const page = await context.newPage()
  await page.goto(product + place)
  return page
}
const row = (page, name) => page.getByRole('listitem').filter({ hasText: name })
async function shown(page, name) {
  saw.texts[name] = (await page.locator('grantd-connections').locator('li, p').allInnerTexts()).join('\n')
  await page.screenshot({ path: join(pictures, 'connections-' + name + '.png') })
}

// On a computer: the person closes the popup, and tries again.
const page = await visit({ viewport: { width: 900, height: 500 } })
const reconnect = row(page, 'ada').getByRole('button')
await reconnect.waitFor()
await shown(page, 'ended')
for (const colorScheme of ['light', 'dark']) {
  await page.emulateMedia({ colorScheme })
  saw.faults.push(...await faults(page, axe))
}
const open = async () => {
  const popup = page.waitForEvent('popup')
  await reconnect.click()
  const opened = await popup
  await opened.waitForURL('**/connect/*')
  return opened
}
const first = await open()
await shown(page, 'open')
await first.close()
await page.evaluate(() => dispatchEvent(new Event('focus'))) // Playwright gives all windows the focus, so none gets it back
await page.getByText('Not connected yet').waitFor()
await shown(page, 'closed')
// The product is in German meanwhile, and the browser is not.
const translate = (lang) => page.locator('grantd-connections').evaluate((e, lang) => { e.lang = lang }, lang)
await translate('de')
const second = await open()
const link = second.url()
saw.texts.popup = await second.locator('body').innerText()
await translate('en')
await second.getByRole('button').click()
await closedBy(second, () => logIn(second, logins.ada))
const third = await page.context().newPage()
await third.goto(link)
saw.texts.used = await third.locator('body').innerText()
await row(page, 'ada').getByText('Connected').waitFor()
await shown(page, 'again')
saw.changes = await page.evaluate(() => globalThis.changes)

// The browser blocks the popup, because no person clicked.
const blocked = await visit({}, () => {
  const timer = setInterval(() => {
    const button = document.querySelector('grantd-connections')?.shadowRoot?.querySelector('button')
    if (button) { clearInterval(timer); button.click() }
  }, 50)
})
await blocked.waitForURL('**/connect/*')
saw.windows = blocked.context().pages().length

// On a phone.
const phone = await visit({ isMobile: true, hasTouch: true, viewport: { width: 320, height: 640 } }, undefined, '?status=open&tab=2#/settings')
await row(phone, 'bea').getByRole('button').waitFor()
saw.overflow = (await overflow(phone)).pixels
await shown(phone, 'phone')
await row(phone, 'bea').getByRole('button').tap()
await phone.waitForURL('**/connect/*')
await consent(phone, logins.bea, product + '**')
await row(phone, 'bea').getByText('Connected').waitFor({ state: 'attached' }) // narrow pages leave that to the heading
await phone.getByRole('status').getByText('Connected').waitFor()
saw.returned = phone.url()

// A page without such parameters of its own keeps those of grantd. This time the person has refused.
await phone.evaluate((href) => sessionStorage.setItem('grantd-trip', JSON.stringify({ href, tenant: 'acme' })), product + '#/settings')
await phone.goto(product + '?account=acme%2Fbea&status=denied')
await phone.getByRole('status').getByText('Not connected yet').waitFor()
saw.refused = phone.url()

// The product changes attributes.
phone.context().removeAllListeners('console') // the browser reports the refused request
const connections = phone.locator('grantd-connections')
await connections.evaluate((e) => { e.lang = 'de-AT' })
await row(phone, 'bea').getByText('Verbunden').waitFor({ state: 'attached' })
await connections.evaluate((e) => { e.setAttribute('alert', '') })
await row(phone, 'bea').waitFor({ state: 'hidden' })
await connections.evaluate((e) => new Promise((resolve) => {
  e.addEventListener('grantd-expired', resolve)
  e.setAttribute('session', 'gs_that-has-ended')
}))

await browser.close()
process.stdout.write(JSON.stringify(saw))
