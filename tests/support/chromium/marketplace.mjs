// Takes an installer from a marketplace through the sign-up of the example application, while a stranger who knows
// the install's id tries to get it. It prints what they saw as JSON; tests/sdk/marketplace_test.go says what they
// should have seen. Standard input has the JSON object of which the names are taken below.
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { faults, follow, overflow } from './page.mjs'

const { executable, app, marketplace, pictures } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const installer = await (await browser.newContext()).newPage()
const stranger = await (await browser.newContext()).newPage()
const saw = { pages: {}, faults: [] }

async function note(step, page) {
  saw.pages[step] = (await page.locator('body').innerText()).replace(/\s+/g, ' ')
}

// examine checks one of grantd's pages on a phone and on a desktop, and takes its pictures.
async function examine(name, page) {
  for (const width of [360, 900]) {
    await page.setViewportSize({ width, height: 640 })
    await page.screenshot({ path: join(pictures, `install-${name}-${width}.png`), fullPage: true })
    if ((await overflow(page)).pixels > 0) saw.faults.push(`${name} is wider than ${width} pixels`)
  }
  saw.faults.push(...await faults(page, axe))
}

async function signUp(page, company) {
  await page.getByLabel('Company').fill(company)
  await follow(page.getByRole('button', { name: 'Sign up' }))
}

async function confirm(page) {
  await page.getByRole('button').click()
  await page.waitForURL((url) => url.origin === app)
}

await stranger.goto(`${app}/account`)
await signUp(stranger, 'Globex')

await installer.goto(marketplace)
await installer.getByRole('link', { name: 'Install Contact sync' }).click()
await installer.getByRole('button', { name: 'Allow' }).click()
await installer.waitForURL((url) => url.origin === app)
await note('sign-up', installer)
const installed = installer.url()

await stranger.goto(installed)
await note('stranger opens the claim', stranger)
await examine('refusal', stranger)
const strangersLink = stranger.url()
const submitted = await stranger.request.post(strangersLink, { form: {}, headers: { Accept: 'text/html' } })
saw.pages['stranger submits the claim'] = await submitted.text()

await signUp(installer, 'Acme')

// The stranger sends their own link to the installer, who falls for it in another tab.
const otherTab = await installer.context().newPage()
await otherTab.goto(strangersLink)
await confirm(otherTab)
await note("installer confirms the stranger's link", otherTab)
await otherTab.close()

await note('confirmation', installer)
await examine('confirmation', installer)
await confirm(installer)
await note("installer's accounts", installer)

await stranger.goto(installed)
await note('stranger comes late', stranger)
await stranger.goto(`${app}/installed?install=in_unknown`)
await note('unknown install', stranger)
await stranger.goto(`${app}/account`)
await note("stranger's accounts", stranger)

process.stdout.write(JSON.stringify(saw))
await browser.close()
