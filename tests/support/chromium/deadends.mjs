// Does jobs in the dashboard that need a second tab, a reload or a long list, in a window of the given size. It prints
// what it saw as JSON; tests/pages/deadends_browser_test.go says what it should have seen.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { beyond, faults, follow, overflow, walk } from './page.mjs'

const { url, executable, key, pictures, viewport, api } = JSON.parse(await text(process.stdin))
const saw = { complaints: [], texts: {}, looks: {} }
const browser = await launch(executable)
const context = await browser.newContext({ viewport, timezoneId: 'Asia/Tokyo' })
context.on('weberror', (error) => saw.complaints.push({ text: String(error.error()) }))
const page = await context.newPage()
const main = page.getByRole('main')
const open = (path, tab = page) => tab.goto(new URL(path, url).href)
const press = (name, tab = page) => follow(tab.getByRole('button', { name, exact: true }))
const go = (name) => follow(main.getByRole('link', { name }).first())
const field = (name, tab = page) => tab.locator(`main [name="${name}"]`)

// brokenWords are the words in marks that do not stand on one line.
const brokenWords = () => page.locator('.mark').evaluateAll((marks) => marks.flatMap((mark) => {
  const nodes = document.createTreeWalker(mark, NodeFilter.SHOW_TEXT)
  const broken = []
  while (nodes.nextNode()) {
    for (const word of nodes.currentNode.data.matchAll(/\w+/g)) {
      const range = new Range()
      range.setStart(nodes.currentNode, word.index)
      range.setEnd(nodes.currentNode, word.index + word[0].length)
      if (range.getClientRects().length > 1) broken.push(`the mark breaks within "${word[0]}"`)
    }
  }
  return broken
}))

async function look(name) {
  saw.texts[name] = await main.innerText()
  if (pictures) await page.screenshot({ path: join(pictures, name + '.png'), fullPage: true })
  saw.looks[name] = {
    faults: [...await faults(page, axe), ...await brokenWords()], walk: await walk(page), overflow: await overflow(page), beyond: await beyond(page),
  }
}

const jobs = {
  async signIn() {
    await open('/ui/')
    await field('key').fill(key)
    await press('Sign in')
  },

  async editInTwoTabs() {
    const other = await context.newPage()
    for (const tab of [page, other]) await open('/ui/integrations/crm/edit', tab)
    await field('scopes', other).fill('read\nwrite')
    await field('client_id', other).fill('theirs')
    await press('Save', other)
    await field('endanger_accounts', other).check()
    await press('Save', other)
    await other.close()
    await field('client_id').fill('mine')
    await press('Save')
    await look('conflict')
    await press('Save')
    await field('endanger_accounts').check()
    await press('Save')
    saw.texts.merged = await main.innerText()
  },

  async reloadANotice() {
    await go('Pause…')
    await press('Pause')
    await press('Resume')
    saw.texts.resumed = await main.innerText()
    await page.reload()
    saw.texts.reloaded = await main.innerText()
  },

  async enableAWebhookAgain() {
    await open('/ui/webhooks')
    await look('webhooks')
    await go('app')
    await go('Edit')
    await press('Save and enable')
    await look('webhook')
  },

  async offboardTheLastUser() {
    await open('/ui/tenants/acme')
    await go('All 12 users')
    await look('users')
    await go('Offboard the user user-12')
    saw.texts.offboard = await page.getByRole('heading', { level: 1 }).innerText()
  },

  async filterTheAuditLog() {
    await open('/ui/audit')
    const unfold = main.getByRole('button', { name: /^Filters/ })
    if (await unfold.isVisible()) await unfold.click()
    await field('account').fill('Mailbox')
    await press('Filter')
    await look('namesakes')
    await go('Mailbox')
    await look('audit')
  },

  async setUpAnAPIAndDeleteIt() {
    await open('/ui/start')
    await go('An API with keys')
    for (const [name, value] of Object.entries({ id: 'ledger', api_base_url: api, api_credential: 'X-Api-Key: {api_key}', check_path: '/me' })) await field(name).fill(value)
    await look('setup')
    await press('Save and connect')
    await page.getByLabel('API key').first().fill('the-key-of-the-customer')
    await follow(page.locator('form[method=post] button:not([type=button])').last())
    await page.getByRole('heading', { name: 'The account is connected' }).waitFor()
    await open('/ui/integrations/ledger')
    await go('Delete…')
    await press('Delete')
    await look('in use')
    await open('/ui/accounts/test/ledger')
    await press('Disconnect…')
    await press('Disconnect')
    await look('account')
    await open('/ui/integrations/ledger/delete')
    await press('Delete')
    await look('deleted')
  },

  async readEvents() {
    await open('/ui/events')
    saw.texts.eventTime = await page.locator('#events td:last-child').first().innerText()
  },

  // An update removes the attribute from the table that was clicked.
  async clickOnTheOverview() {
    await page.clock.install()
    await open('/ui/')
    const table = page.getByRole('region', { name: 'Accounts by integration' })
    await table.getByRole('columnheader').first().click()
    await table.evaluate((element) => { element.dataset.old = '' })
    await page.clock.runFor(16_000)
    await page.locator('[data-old]').waitFor({ state: 'detached' })
    saw.texts.focus = await page.evaluate(() => document.activeElement.ariaLabel)
  },
}

try {
  for (const job of Object.values(jobs)) await job()
} finally {
  await browser.close()
}
console.log(JSON.stringify(saw))
