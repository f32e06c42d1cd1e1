// Takes a blocked person and their administrator through an approval, and prints what they saw as JSON;
// tests/pages/approval_browser_test.go says what they should have seen. Standard input has the JSON
// object of which the names are taken below. Without a link, the person uses the component.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, overflow } from './page.mjs'
import { closedBy } from './person.mjs'

const { executable, product, link, phone, pictures } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const device = phone ? { isMobile: true, hasTouch: true, viewport: { width: 360, height: 640 } } : { viewport: { width: 900, height: 760 } }
const saw = { texts: {}, faults: [] }

async function newBrowser() {
  const context = await browser.newContext({ locale: 'en-GB', ...device })
  context.on('weberror', (error) => saw.faults.push(String(error.error())))
  return context.newPage()
}
const person = await newBrowser()
const administrator = await newBrowser()
const comeBack = () => person.evaluate(() => dispatchEvent(new Event('focus'))) // Playwright gives all windows the focus, so none gets it back
const status = (text) => person.getByRole('status').filter({ hasText: text })

// note waits for an element, records its lines, and examines the page.
async function note(step, page, element = page.locator('h1, h1 ~ p')) {
  await element.first().waitFor()
  saw.texts[step] = (await element.allInnerTexts()).join('|')
  await page.screenshot({ path: join(pictures, step + '.png'), fullPage: true })
  saw.faults.push(...await faults(page, axe))
  if ((await overflow(page)).pixels > 0) saw.faults.push(`${step} is too wide`)
}

// connect takes the person to the provider and back.
async function connect({ succeeds }) {
  let there = person
  if (link) {
    await person.goto(link)
  } else {
    const opening = phone ? person : person.waitForEvent('popup')
    await person.getByRole('button', { name: 'Connect: Microsoft 365' }).click()
    there = await opening
    await there.waitForURL('**/connect/*')
  }
  if (there !== person && succeeds) {
    await closedBy(there, () => there.getByRole('button').click())
    return comeBack()
  }
  await there.getByRole('button').click()
  await there.waitForURL((url) => url.origin === product || url.pathname === '/callback')
  if (there !== person) {
    await there.close()
    await comeBack()
  }
}

async function decide(decision) {
  await administrator.getByRole('button').click()
  await administrator.getByRole('link', { name: decision }).click()
  await administrator.waitForURL((url) => url.pathname === '/callback')
}

if (!link) await person.goto(product)
await connect({ succeeds: false })
if (link) {
  await note('blocked', person)
  saw.approval = await person.locator('.forward').innerText()
} else {
  await note('blocked', person, status('Ask an administrator'))
  await person.getByRole('button', { name: 'Ask an administrator' }).click()
  await note('dialog', person, person.getByRole('dialog'))
  saw.approval = await person.getByRole('textbox').inputValue()
  await person.getByRole('button', { name: 'Copy link' }).click()
}

await administrator.goto(saw.approval)
await note('approve', administrator)
if (/\b(ada|acme)\b/.test(await administrator.locator('main').innerText())) saw.faults.push('the administrator learns who has asked')
await decide('Cancel')
await note('declined', administrator)
await administrator.goto(saw.approval)
await decide('Accept')
await note('approved', administrator)

if (!link) {
  await comeBack()
  await note('reported', person, status('reported'))
}
await connect({ succeeds: true })
await (link ? person.getByRole('heading', { name: 'account is connected' }) : status(': Connected')).waitFor()
await administrator.goto(saw.approval)
await note('ended', administrator)

await browser.close()
console.log(JSON.stringify(saw))
