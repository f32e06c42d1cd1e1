// Signs in to the dashboard at a real identity provider, and does an auditor's jobs. It prints what it saw
// as JSON; tests/pages/signin_test.go says what it should have seen.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { beyond, faults, follow, overflow, walk } from './page.mjs'
import { logIn } from './person.mjs'

const { url, executable, zone, pictures } = JSON.parse(await text(process.stdin))
const DESKTOP = { width: 1440, height: 900 }
const PHONE = { width: 360, height: 740 }
const saw = { texts: {}, problems: [], clicks: 0 }

const browser = await launch(executable)
const context = await browser.newContext({ viewport: DESKTOP, timezoneId: zone })
context.on('weberror', (error) => saw.problems.push(String(error.error())))
const page = await context.newPage()
const main = page.getByRole('main')
const menu = (name) => page.getByRole('navigation').getByRole('link', { name })
const link = (name) => main.getByRole('link', { name })
const picture = async (name) => { if (pictures) await page.screenshot({ path: join(pictures, name + '.png'), fullPage: true }) }

// examine notes the page's text, and what is wrong with it for screen readers, keyboards and phones.
async function examine(name) {
  saw.texts[name] = await main.innerText()
  await picture(name)
  const { unreached, unseen } = await walk(page)
  const problems = [...await faults(page, axe), ...unreached, ...unseen]
  await page.setViewportSize(PHONE)
  const { pixels, elements } = await overflow(page)
  if (pixels > 0 || await beyond(page) > 0) problems.push('it is wider than a phone')
  if (pictures) {
    await page.emulateMedia({ colorScheme: 'dark' })
    problems.push(...await faults(page, axe, 'color-contrast'))
    await picture(name + '-phone-dark')
    await page.emulateMedia({ colorScheme: 'light' })
  }
  await page.setViewportSize(DESKTOP)
  saw.problems.push(...[...problems, ...elements].map((problem) => `${name}: ${problem}`))
}

await page.goto(url + '/ui/keys')
await picture('signin')
await link('Continue with').click()
await logIn(page, 'visitor')
await page.getByRole('alert').waitFor()
await page.waitForLoadState()
await examine('refused')
saw.cookiesOfRefused = (await context.cookies(url)).map((c) => c.name).filter((name) => name.includes('grantd'))

await link('Use another account').click()
await logIn(page, 'operator')
await page.getByRole('heading', { name: 'API keys' }).waitFor() // the page that was asked for
await page.waitForLoadState()
saw.texts.header = await page.getByRole('banner').innerText()

await follow(link('Make a key for an agent'))
await main.getByRole('textbox', { name: /^Agent/ }).fill('sales-assistant')
await main.getByRole('textbox', { name: /^Tenant/ }).fill('acme')
await main.getByRole('textbox', { name: /^User/ }).fill('u-1042')
await examine('newkey')
await follow(main.getByRole('button', { name: 'Make the key' }))
saw.agentKey = await main.getByLabel('New API key').inputValue()
await examine('keys')

for (const control of [menu('Audit log'), link('Who took a token last night?')]) {
  await follow(control)
  saw.clicks++
}
saw.texts.callers = await main.getByRole('table', { name: 'Callers' }).innerText()
await examine('audit')

await follow(menu('Scopes'))
await examine('scopes')
if (pictures) {
  await follow(menu('Audit log'))
  await examine('audit-all')
}

saw.session = (await context.cookies(url)).find((c) => c.name.endsWith('grantd-session'))
await browser.close()
console.log(JSON.stringify(saw))
