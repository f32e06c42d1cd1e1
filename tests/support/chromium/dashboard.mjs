// Uses the dashboard as operators do, in a real browser, and prints what it saw as JSON;
// tests/pages/browser_test.go says what it should have seen. Standard input has the JSON object
// of which the names are taken below.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { authorise } from './person.mjs'
import { beyond, faults, follow, kept, named, overflow, walk } from './page.mjs'

const { url, executable, key, dead, deadName, leaving, pages, pictures } = JSON.parse(await text(process.stdin))
const DESKTOP = { width: 1280, height: 800 }
const TABLET = { width: 768, height: 1024 }
const PHONE = { width: 360, height: 740 }
const saw = { requests: [], complaints: [], texts: {}, looks: {} }
let step = ''

const browser = await launch(executable)
const context = await browser.newContext({ viewport: DESKTOP, permissions: ['clipboard-read', 'clipboard-write'] })
context.on('request', (request) => saw.requests.push(new URL(request.url()).origin))
context.on('console', (m) => { if (['error', 'warning'].includes(m.type())) saw.complaints.push({ step, text: m.text(), url: m.location().url }) })
context.on('weberror', (error) => saw.complaints.push({ step, text: String(error.error()), url: '' }))
const page = await context.newPage()
const button = (name) => page.getByRole('button', { name })
const link = (name) => page.getByRole('link', { name, exact: true })
const main = () => page.locator('main').innerText()

const picture = async (name) => { if (pictures) await page.screenshot({ path: join(pictures, name + '.png'), fullPage: true }) }

// enter types a line without a mouse. The browser gives a field the focus only when it first draws the page.
async function enter(line) {
  await page.locator('input:focus').waitFor()
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

// looks examines the page as it is now: for phones, keyboards and screen readers, in light
// and dark.
async function looks(name) {
  const seen = { faults: await faults(page, axe), named: await named(page), walk: await walk(page) }
  await picture(name + '-light')
  await page.emulateMedia({ colorScheme: 'dark' })
  seen.faults.push(...await faults(page, axe, 'color-contrast')) // all else is the same
  await picture(name + '-dark')
  await page.emulateMedia({ colorScheme: 'light' })
  await page.setViewportSize(PHONE)
  saw.looks[name] = { ...seen, overflow: await overflow(page), beyond: await beyond(page) }
  await picture(name + '-phone')
  await page.setViewportSize(TABLET)
  saw.looks[name].beyond += await beyond(page)
  await page.setViewportSize(DESKTOP)
}

const steps = {
  async signIn() {
    await page.goto(url)
    await looks('signin')
    await page.reload() // puts the focus into the field again
    await enter('a-key-that-does-not-exist')
    saw.texts.refused = await page.getByRole('alert').innerText()
    await enter(key)
    await page.getByRole('heading', { name: 'Overview' }).waitFor()
    saw.kept = await kept(page)
  },

  // A grant has died. The way back takes three clicks, and the customer's part.
  async reconnect() {
    await follow(link(deadName))
    saw.texts.dead = await main()
    await follow(button('Make reconnect link'))
    await button('Copy').click()
    await button('Copied').waitFor()
    const copied = await page.evaluate(() => navigator.clipboard.readText())
    const customer = await browser.newContext()
    saw.texts.customer = await authorise(await customer.newPage(), copied, 'user-1')
    await customer.close()
    await page.goto(new URL('/ui/accounts/' + dead, url).href)
    saw.texts.alive = await main()
  },

  async find() {
    await follow(link('Accounts'))
    await follow(link('Next page'))
    await page.getByLabel('Search').fill(leaving.split('/')[0].toUpperCase())
    await follow(button('Find'))
    await page.getByLabel('Select all').check()
    saw.texts.found = await main()
    await follow(button('Make reconnect links'))
    saw.texts.links = await page.getByLabel('Accounts and links').inputValue()
  },

  // Before something ends for many accounts, all of them are in view.
  async sure() {
    await page.goto(new URL('/ui/accounts', url).href)
    await page.getByLabel('Select all').check()
    await follow(button('Disconnect…'))
    const names = page.getByRole('listitem')
    saw.toEnd = await names.count()
    saw.hidden = await names.evaluateAll((all) => all.filter((e) => {
      const list = e.parentElement.getBoundingClientRect()
      return e.getBoundingClientRect().bottom > list.bottom + 1
    }).length)
    await follow(link('Cancel'))
  },

  // What happens appears on the page of events by itself.
  async events() {
    await page.goto(new URL('/ui/events?account=' + leaving, url).href)
    await page.getByText('Live.').waitFor()
    const other = await context.newPage()
    await other.goto(new URL('/ui/accounts/' + leaving, url).href)
    await other.getByRole('button', { name: 'Disconnect…' }).click()
    await other.getByRole('button', { name: 'Disconnect' }).click()
    saw.texts.disconnected = await other.getByText('Its credentials are destroyed').innerText()
    await other.close()
    const row = page.getByRole('row', { name: 'Account disconnected' })
    await row.filter({ hasText: '株式会社' }).waitFor() // the tenant's name comes a moment later
    await page.setViewportSize(TABLET)
    saw.timeEnds = await row.getByRole('cell').last().evaluate((time) => time.getBoundingClientRect().right)
    await page.setViewportSize(DESKTOP)
  },

  // The node ends while the overview is open, and comes back.
  async stale() {
    const away = await browser.newContext({ storageState: await context.storageState() })
    const tab = await away.newPage()
    await tab.clock.install()
    await tab.goto(url)
    const asOf = tab.locator('#asof')
    await tab.getByText('Live, as of').waitFor()
    saw.texts.asOf = await asOf.innerText()
    await away.setOffline(true)
    await tab.clock.runFor(50_000)
    await tab.getByText('Not current since').waitFor()
    saw.texts.stale = await asOf.innerText()
    await away.setOffline(false)
    await tab.clock.runFor(16_000)
    await tab.getByText('Live, as of').waitFor()
    await tab.getByRole('button', { name: 'Pause' }).click()
    await tab.clock.runFor(60_000)
    saw.texts.paused = await asOf.innerText()
    await away.close()
  },

  // The browser withholds the session from the first request that another site causes.
  async fromElsewhere() {
    const target = new URL('/ui/accounts/' + dead, url).href
    await page.goto(`data:text/html,<a href="${encodeURI(target)}">the account</a>`)
    await page.getByRole('link').click()
    await page.getByRole('heading', { name: deadName }).or(page.getByRole('heading', { name: dead })).waitFor()
  },

  async looks() {
    for (const [name, path] of Object.entries(pages)) {
      await page.goto(new URL(path, url).href)
      await looks(name)
    }
  },

  // Only with the keyboard: the key / leads to the search, and that to a tenant, which is then offboarded.
  async offboard() {
    const press = async (control) => {
      await control.focus()
      await page.keyboard.press('Enter')
    }
    await page.goto(url)
    await page.keyboard.press('/')
    await enter('株式会社')
    await press(page.getByRole('region', { name: 'Tenants' }).getByRole('link'))
    await press(link('Offboard the tenant…'))
    await page.getByLabel('To confirm').waitFor()
    await page.waitForLoadState() // the lines of the text depend on the style sheet
    saw.texts.offboard = await main()
    await page.getByLabel('To confirm').focus()
    await enter(leaving.split('/')[0])
    await link('Download the receipt').waitFor() // the page follows the deletion by itself
    await page.waitForLoadState()
    saw.texts.offboarded = await main()
    const [download] = await Promise.all([page.waitForEvent('download'), press(link('Download the receipt'))])
    saw.texts.receipt = await text(await download.createReadStream())
  },

  async signOut() {
    await follow(button('Sign out'))
    await page.goto(new URL('/ui/accounts', url).href)
    saw.texts.signedOut = await main()
    saw.cookiesLeft = (await context.cookies()).length
  },
}

try {
  for (const [name, take] of Object.entries(steps)) {
    step = name
    const began = performance.now()
    await take()
    console.error(`${name}: ${Math.round(performance.now() - began)} ms`)
  }
  saw.requests = [...new Set(saw.requests)]
  console.log(JSON.stringify(saw))
} catch (error) {
  console.error(`in step ${step}, at ${page.url()}: ${error.stack}\n${await main().catch(String)}`)
  process.exitCode = 1
} finally {
  await browser.close()
}
