// Does the jobs of support staff and operators that end less than well, and prints as JSON what the dashboard said and
// in which colour; tests/pages/results_browser_test.go says what it should have said. Standard input has the JSON
// object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, follow, overflow } from './page.mjs'

const { executable, url, key, phone, pictures, links } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const device = phone ? { isMobile: true, hasTouch: true, viewport: { width: 360, height: 740 } } : { viewport: { width: 1100, height: 800 } }
const saw = { pages: {}, faults: [] }
const context = await browser.newContext({ locale: 'en-GB', ...device })
context.on('weberror', (error) => saw.faults.push(String(error.error())))
const page = await context.newPage()
const button = (name) => page.getByRole('button', { name })
const link = (name) => page.getByRole('link', { name })

// note waits for a text, and examines the page.
async function note(step, awaited) {
  await page.getByText(awaited).first().waitFor()
  await page.waitForLoadState()
  const isGreen = await page.locator('main :is(.status, .notice).good').count() > 0
  saw.pages[step] = { text: await page.locator('main').innerText(), isGreen }
  await page.screenshot({ path: join(pictures, step + '.png'), fullPage: true })
  saw.faults.push(...await faults(page, axe))
  if ((await overflow(page)).pixels > 0) saw.faults.push(`${step} is too wide`)
}

async function consent(address) {
  await page.goto(address)
  await page.getByRole('button').first().click()
  await page.waitForURL((at) => at.pathname === '/callback')
}

await consent(links.blocked)
await page.goto(links.left)
await consent(links.leaver)
await consent(links.revocable)

await page.goto(url + '/ui/')
await page.locator('input[name=key]').fill(key)
await follow(button('Sign in'))
await note('overview', 'Needs you')
await page.goto(url + '/ui/tenants/acme')
await note('attempts', 'Attempts to connect')

await page.goto(url + '/ui/integrations/crm/check?account=acme/sales')
await page.getByLabel('Path of the API').fill('/me')
await follow(button('Show the steps'))
await follow(button('Run the check'))
await note('check', 'What the check has sent')

await page.goto(url + '/ui/accounts/globex/single')
await follow(button('Disconnect…'))
await follow(button('Disconnect'))
await note('disconnect', 'The provider offers no revocation')

await page.goto(url + '/ui/accounts?tenant=initech')
await page.locator('input[name=all]').check()
await follow(button('Disconnect…'))
await follow(button('Disconnect 2 accounts'))
await note('batch', '1 succeeded, 0 failed, 0 left alone, 1 disconnected')

await page.goto(url + '/ui/accounts/acme/sales')
await page.getByText('Let another person take this account over').click()
await follow(button('Make takeover link'))
await consent(await page.getByRole('textbox', { name: 'Takeover link' }).inputValue())
await page.goto(url + '/ui/tenants/acme')
await follow(link('Offboard the user ann'))
await note('takeover', 'This cannot be undone')
await page.locator('input[name=taken_over]').check()
await page.locator('input[name=confirm]').fill('ann')
await follow(button('Delete the user'))
await note('deletion', 'Download the receipt')

await page.goto(url + '/ui/tenants/acme')
await page.getByText('Offboarded users').click()
await page.getByLabel('Id of an offboarded user').fill('ann')
await follow(button('Show the receipt'))
await note('receipt', 'Download the receipt')

await browser.close()
console.log(JSON.stringify(saw))
