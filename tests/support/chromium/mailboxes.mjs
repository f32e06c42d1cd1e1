// Connects mailboxes at oidc-provider with <grantd-connections>, and prints what it saw as JSON;
// tests/pages/mailboxes_browser_test.go says what it should have seen. Standard input has the JSON
// object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, overflow } from './page.mjs'
import { closedBy } from './person.mjs'

const { executable, product, phone, confirms, pictures, mailboxes: [ada, bea, sales] } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const device = phone ? { isMobile: true, hasTouch: true, viewport: { width: 360, height: 640 } } : { viewport: { width: 900, height: 600 } }
const context = await browser.newContext({ locale: 'en-GB', ...device })
const saw = { texts: {}, faults: [] }
context.on('weberror', (error) => saw.faults.push(String(error.error())))
const page = await context.newPage()
await page.goto(product)
const dialog = page.getByRole('dialog')
const comeBack = () => page.evaluate(() => dispatchEvent(new Event('focus'))) // Playwright gives all windows the focus, so none gets it back

// authorise presses a button, and consents as the person who is signed in at the provider, or signs in first.
async function authorise(button, login, { closes = true } = {}) {
  const opening = phone ? page : page.waitForEvent('popup')
  await page.getByRole('button', { name: button }).click()
  const there = await opening
  await there.waitForURL('**/connect/*')
  await there.getByRole('button').click()
  if (login) {
    await there.locator('input[name=login]').fill(login)
    await there.locator('input[name=password]').fill('any')
    await there.locator('button[type=submit]').click()
  }
  const consent = () => there.locator('button[type=submit]', { hasText: 'Continue' }).click()
  if (!phone && closes) {
    await closedBy(there, consent)
    return comeBack()
  }
  await consent()
  await there.waitForURL((url) => url.origin === product || url.pathname === '/callback')
  if (!phone) {
    await there.close()
    await comeBack()
  } else if (page.url().includes('/confirm?')) {
    await page.getByRole('link', { name: 'Back to the settings' }).click()
  }
}

// note waits for an element, records its lines, and examines the page.
async function note(step, element) {
  await element.first().waitFor()
  saw.texts[step] = (await element.allInnerTexts()).join('\n').replaceAll(/\n+/g, '|')
  await page.screenshot({ path: join(pictures, step.replace(' ', '-') + '.png') })
  saw.faults.push(...await faults(page, axe))
  if ((await overflow(page)).pixels > 0) saw.faults.push(`${step} is too wide`)
}

const connected = (mailbox) => page.getByRole('status').filter({ hasText: `${mailbox}: Connected` })

await authorise('Connect: Mail', ada)
await connected(ada).waitFor()
// The provider remembers who is signed in, so each further mailbox is a duplicate at first.
for (const mailbox of [bea, sales]) {
  await authorise('Connect: Mail')
  await authorise('Use another account', mailbox)
  await connected(mailbox).waitFor()
}
await note('three', page.locator('.detail'))

await authorise('Connect: Mail')
await note('duplicate', dialog)
await authorise('Add it anyway')
await connected(sales).waitFor()

await fetch(product + '/revoke', { method: 'POST' })
await comeBack()
await note('revoked', page.locator('.attention .row'))
await authorise(`Reconnect: Mail, ${ada}`, undefined, { closes: !confirms }) // A failed confirmation ends on the application's page.
await note('wrong person', dialog)
await authorise('Try again', ada)
await note('reconnected', connected(ada))

await browser.close()
process.stdout.write(JSON.stringify(saw))
