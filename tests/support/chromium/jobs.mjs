// Does an operator's jobs at a new node, counts the clicks, and prints what it saw as JSON;
// tests/pages/jobs_browser_test.go says what it should have seen. Standard input has the JSON object
// of which the names are taken below.
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { beyond, faults, follow, overflow, walk } from './page.mjs'

const { url, executable, key, pictures, dead, issuer, clientID, clientSecret, receiver } = JSON.parse(await text(process.stdin))
const DESKTOP = { width: 1440, height: 900 }
const PHONE = { width: 360, height: 740 }
const saw = { complaints: [], texts: {}, looks: {}, clicks: {} }
let step = ''
let clicks = 0

const browser = await launch(executable)
const context = await browser.newContext({ viewport: DESKTOP, permissions: ['clipboard-read', 'clipboard-write'] })
context.on('console', (m) => { if (['error', 'warning'].includes(m.type())) saw.complaints.push({ step, text: m.text(), url: m.location().url }) })
context.on('weberror', (error) => saw.complaints.push({ step, text: String(error.error()), url: '' }))
const page = await context.newPage()
const main = page.getByRole('main')
const button = (name) => page.getByRole('button', { name })
const link = (name) => main.getByRole('link', { name })
const field = (name) => main.locator(`[name="${name}"]`)
const open = (path) => page.goto(new URL(path, url).href)
const picture = async (name) => { if (pictures) await page.screenshot({ path: join(pictures, name + '.png'), fullPage: true }) }

// click uses a button or a link, and counts that. Typing into a field does not count.
async function click(control) {
  clicks++
  await follow(control)
}

// until repeats an attempt until it returns true.
async function until(what, attempt) {
  const deadline = performance.now() + 60_000
  while (!await attempt()) {
    if (performance.now() > deadline) throw new Error(`still waiting for ${what}`)
    await pause(200)
  }
}

// openWhen loads a page until it has a control that depends on work in the background.
const openWhen = (path, control) => until(control, async () => {
  await open(path)
  return await control.count() > 0
})

// tellReceiver asks again while the receiver answers 409, which means "not yet".
const tellReceiver = (path) => until(path, async () => {
  const response = await fetch(receiver + path)
  const answer = await response.text()
  if (!response.ok && response.status !== 409) throw new Error(`${path}: ${answer}`)
  return response.ok
})

// looks examines the page as it is now: with axe-core, with the keyboard, and on a phone.
async function looks(name) {
  await picture(name)
  const seen = { faults: await faults(page, axe), walk: await walk(page) }
  await page.setViewportSize(PHONE)
  saw.looks[name] = { ...seen, overflow: await overflow(page), beyond: await beyond(page) }
  if (pictures) {
    await page.emulateMedia({ colorScheme: 'dark' })
    seen.faults.push(...await faults(page, axe, 'color-contrast'))
    await picture(name + '-phone-dark')
    await page.emulateMedia({ colorScheme: 'light' })
  }
  await page.setViewportSize(DESKTOP)
}

const steps = {
  // The count includes signing in, and the consent at the provider.
  async firstAccount() {
    await page.goto(url)
    await field('key').fill(key)
    await click(button('Sign in'))
    await click(link('Connect the first account'))
    await looks('start')
    await click(link('Another OAuth server'))
    for (const [name, value] of Object.entries({ issuer, client_id: clientID, secret: clientSecret, id: 'crm', tenant: 'acme' })) await field(name).fill(value)
    await looks('setup')
    await click(button('Save and connect'))
    await click(page.getByRole('button'))
    await click(button('Allow'))
    await page.getByRole('heading', { name: 'The account is connected' }).waitFor()
    saw.clicks['first account'] = clicks
    await follow(button('Show the token'))
    saw.texts.token = await page.getByLabel('Access token').inputValue()
    await looks('connected')
  },

  async mistypedSecret() {
    const setUp = async (secret) => {
      await open('/ui/start?provider=custom')
      for (const [name, value] of Object.entries({ name: 'Helpdesk', issuer, client_id: clientID, secret, id: 'desk' })) await field(name).fill(value)
      await follow(button('Save and connect'))
    }
    const consent = async () => {
      await page.getByRole('heading', { name: 'your Helpdesk account' }).waitFor()
      await follow(page.getByRole('button'))
      await follow(button('Allow'))
    }
    await setUp('mistyped')
    await consent()
    await link('Correct the client secret').waitFor()
    await picture('not-connected')
    await setUp('mistyped again')
    await button('Save and try again').waitFor()
    await open('/ui/connected?account=test/desk') // as after a link that was opened elsewhere
    await main.getByText('did not accept the client id and secret').waitFor()
    await open('/ui/integrations/desk')
    await follow(link('Correct the client secret'))
    await picture('correction')
    await main.locator('#secret[aria-invalid]:focus').fill(clientSecret)
    await follow(button('Save and try again'))
    await follow(main.locator('button.main'))
    await consent()
    await page.getByRole('heading', { name: 'The account is connected' }).waitFor()
  },

  async filtersOnAPhone() {
    await page.setViewportSize(PHONE)
    for (const list of ['accounts', 'audit', 'events']) {
      await open('/ui/' + list)
      const filter = main.locator('.filters select').first()
      await filter.waitFor({ state: 'hidden' })
      await picture(list + '-folded')
      await button('Filters').click()
      await filter.waitFor()
    }
    await page.setViewportSize(DESKTOP)
  },

  async integration() {
    await tellReceiver('/add')
    await open('/ui/integrations/crm')
    await follow(link('Connect an account'))
    await looks('connect')
    await open('/ui/integrations/crm')
    await follow(link('Edit'))
    await looks('edit')
    await field('scopes').fill('api')
    await follow(button('Save'))
    await follow(link('Check'))
    await field('account').fill('acme/crm')
    await follow(button('Show the steps'))
    await follow(button('Run the check'))
    await looks('check')
    await follow(link('To the integration'))
    await follow(link('Pause…'))
    await looks('pause')
    await follow(main.getByRole('button', { name: 'Pause' }))
    await picture('paused')
    await follow(button('Resume'))
  },

  async webhook() {
    await open('/ui/webhooks')
    await follow(link('New webhook'))
    await field('id').fill('billing-sync')
    await field('url').fill(receiver + '/hooks')
    await main.getByText('Single kinds of events').click()
    await looks('webhook-new')
    await follow(button('Make the webhook'))
    await page.getByLabel('Signing secret').waitFor()
    await follow(button('Replace the secret…'))
    await page.getByLabel('Ends at once').check()
    await picture('webhook-secret')
    await button('Replace').dblclick()
    await main.getByText('No other secret signs').waitFor()
    await page.reload()
    await main.getByText('This form was sent before').waitFor()
    await follow(button('Send a test'))
    await page.getByText('The endpoint took the test message').waitFor()
  },

  async links() {
    await tellReceiver('/kill')
    const make = link(`Make ${dead} links`)
    await openWhen('/ui/integrations/crm', make)
    clicks = 0
    await click(make)
    await looks('bulk')
    await click(button(`Make links for ${dead} accounts`))
    await button('Copy all').waitFor() // the page reloads by itself while the batch runs
    await page.waitForLoadState()
    await click(button('Copy all'))
    await button('Copied').waitFor()
    saw.clicks.links = clicks
    saw.texts.links = await page.evaluate(() => navigator.clipboard.readText())
    await looks('batch')
    await open('/ui/accounts?state=needs_reauth')
    await page.getByLabel(`All ${dead} that match`).check()
    await looks('accounts')
    await follow(button('Disconnect…'))
    await page.getByRole('heading', { name: `Disconnect ${dead} accounts?` }).waitFor()
    await picture('bulk-disconnect')
  },

  async deliveries() {
    const send = button('Send all now')
    await openWhen('/ui/webhooks/*/billing-sync', send)
    await looks('webhook')
    await open('/ui/')
    clicks = 0
    await click(page.getByRole('navigation').getByRole('link', { name: 'Webhooks' }))
    await picture('webhooks')
    await tellReceiver('/repair')
    await click(send)
    await page.getByRole('status').waitFor()
    saw.clicks.deliveries = clicks
  },
}

try {
  for (const [name, take] of Object.entries(steps)) {
    step = name
    await take()
  }
  console.log(JSON.stringify(saw))
} catch (error) {
  console.error(`in step ${step}, at ${page.url()}: ${error.stack}\n${await page.locator('body').innerText().catch(String)}`)
  process.exitCode = 1
} finally {
  await browser.close()
}
