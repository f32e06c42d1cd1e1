// Taps twice, reloads, goes back and opens second tabs on the pages of links, on a phone's screen. It prints the text
// of each page, and what was wrong with its layout, as JSON for tests/pages/revisit_browser_test.go.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, follow, overflow } from './page.mjs'

const { executable, links, pictures } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const saw = { pages: {}, defects: [] }

const phone = () => browser.newContext({ viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true })
const tap = (page, name) => follow(page.getByRole('button', { name }).or(page.getByRole('link', { name })))

async function open(context, link) {
  const page = await context.newPage()
  await page.goto(link)
  return page
}

async function read(page, name) {
  saw.pages[name] = await page.locator('body').innerText()
  const { pixels } = await overflow(page)
  const found = [...await faults(page, axe), ...pixels > 0 ? [`${pixels} pixels too wide`] : []]
  saw.defects.push(...found.map((defect) => `${name}: ${defect}`))
  await page.screenshot({ path: join(pictures, `revisit-${name}.png`), fullPage: true })
}

const context = await phone()
let page = await open(context, links.consent)
await tap(page, 'Continue')
await tap(page, 'Deny')
await read(page, 'denied')
await tap(page, 'Try again')
await tap(page, 'Allow a')
await page.goBack()
await page.goBack()
await read(page, 'backTwice')
await read(await open(context, links.consent), 'secondTab')
await read(await open(await phone(), links.consent), 'otherBrowser')

page = await open(context, links.reconnect)
await tap(page, 'Continue')
await tap(page, 'Allow b')
await page.goBack()
await tap(page, 'Allow a')
await read(page, 'otherCompany')
await tap(page, 'Sign in to Books again')
await tap(page, 'Allow a')
await read(page, 'rightCompany')

// The API answers the first tap only after the browser has sent the second.
page = await open(await phone(), links.key)
await page.getByLabel('API key').fill('a')
await page.evaluate(() => {
  window.addEventListener('submit', () => setTimeout(() => document.querySelector('button').click(), 150), { once: true })
})
const secondTap = Promise.withResolvers()
let taps = 0
page.on('request', (request) => request.method() === 'POST' && ++taps === 2 && secondTap.resolve())
await page.getByRole('button').click({ noWaitAfter: true })
await secondTap.promise
await fetch(links.release)
await page.waitForURL('**/confirm?code=*')
saw.pages.doubleTap = page.url()
await page.goto(links.key)
await read(page, 'unconfirmed')
await tap(page, 'Return to the application')
saw.pages.returned = page.url()

await browser.close()
process.stdout.write(JSON.stringify(saw))
