// Looks at <grantd-connections> with many connections: its order, its search, its menus, and what a product's
// style sheet can change. components.mjs runs it. The page answers the component's requests itself, because
// nothing here depends on a node.
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import axe from 'axe-core'
import { faults, overflow } from './page.mjs'

const ada = { name: 'Ada Lovelace', email: 'ada@acme.example' }
const organisations = (...names) => names.map((name) => ({ id: name, name }))
const working = (c) => ({ name: 'Mail', state: 'active', can_reconnect: true, ...c })

const connections = [
  { account: 'google', name: 'Google', holder: ada },
  { account: 'hubspot', name: 'HubSpot', account_name: 'Sales', holder: ada, organisations: organisations('Acme Corp (EU)') },
  { account: 'google-2', name: 'Google', holder: { email: 'billing@acme.example' }, state: 'needs_reauth' },
  { account: 'slack', name: 'Slack', organisations: organisations('Équipe produit') },
  { account: 'toggl', name: 'Toggl Track', account_name: 'Acme Corp', entered: true, credential_expires_at: '2021-03-14T12:00:00Z' },
  { account: 'workday', name: 'Workday', account_name: 'Payroll', entered: true },
  { account: 'xero', name: 'Xero', holder: ada, organisations: [...organisations('Acme Corp'), { id: 'retail', name: 'Acme Retail', removed: true }] },
].map(working)

const integrations = Object.entries({
  GitHub: 'Repositories, issues, code reviews',
  Google: 'Email, calendars, files',
  HubSpot: 'Contacts, companies, deals',
  Notion: 'Pages, databases',
  Xero: 'Accounting, invoices, customers',
  Zendesk: 'Support tickets, customers',
}).map(([name, description]) => ({ integration: name.toLowerCase(), name, description }))

const html = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>Settings</title>
<style>body { margin: 0; font: 15px/1.5 system-ui, sans-serif; color: light-dark(#111, #eee); background: light-dark(#fff, #111) } main { max-width: 52rem; margin: auto; padding: 1rem 1rem 2rem }</style>
<main><h1>Integrations</h1></main></html>`

// examineDesign returns what it saw, and saves screenshots in the folder pictures.
export async function examineDesign(browser, pictures) {
  const saw = {}
  const found = []
  const page = await (await browser.newContext({ locale: 'en-GB', timezoneId: 'UTC' })).newPage()
  await page.setContent(html)
  await page.addScriptTag({ type: 'module', content: await readFile(join(import.meta.dirname, '../../../client/js/connections.js'), 'utf8') })
  const component = page.locator('grantd-connections')
  const texts = async (selector) => (await component.locator(selector).allTextContents()).join('|')
  const visible = (selector) => component.locator(selector).filter({ visible: true }).count()

  // show replaces the component with one that gets these lists.
  async function show(connections, integrations, attributes) {
    await page.evaluate(([answer, attributes]) => {
      globalThis.fetch = async (_, { headers }) => {
        globalThis.language = headers['Accept-Language']
        return Response.json(answer)
      }
      document.querySelector('grantd-connections')?.remove()
      const element = document.createElement('grantd-connections')
      for (const entry of Object.entries({ server: 'http://127.0.0.1', session: 'key', ...attributes })) element.setAttribute(...entry)
      document.querySelector('main').append(element)
    }, [{ connections, integrations, allow: ['connect', 'rename', 'disconnect'] }, attributes])
    await component.locator('.row').first().waitFor({ state: 'attached' })
  }

  async function examine(name, width, colorScheme) {
    await page.setViewportSize({ width, height: 800 })
    await page.emulateMedia({ colorScheme })
    await page.locator('main').screenshot({ path: join(pictures, `component-${name}.png`) })
    found.push(...await faults(page, axe))
    if ((await overflow(page)).pixels > 0) found.push(`${name} is too wide`)
  }

  await show(connections, integrations)
  await examine('many', 1440, 'light')
  saw.headings = await texts('.heading')
  saw.needs = await texts('.attention .state')
  saw.buttons = (await component.getByRole('listitem').first().getByRole('button').evaluateAll((all) => all.map((b) => b.ariaLabel))).join('|')

  for (const [what, words, selector] of [['search', ' XERO ', '.name'], ['accents', 'produit equipe', '.name'], ['no match', 'slack xero', '.no-match']]) {
    await page.getByRole('searchbox').fill(words)
    saw[what] = await texts(selector)
  }
  await page.getByRole('searchbox').clear()

  await examine('many-phone', 360, 'dark')
  await page.getByRole('button', { name: 'More actions: Xero' }).press('Enter')
  const menu = component.locator('.menu:popover-open')
  const { x, y, width, height } = await menu.boundingBox()
  await page.screenshot({ path: join(pictures, 'component-menu.png') })
  await page.keyboard.press('Escape')
  saw.menu = `${x >= 0 && y >= 0 && x + width <= 360 && y + height <= 800 ? 'inside' : 'outside'} the window, then ${await menu.count() ? 'open' : 'closed'}`

  await show(connections, integrations, { alert: '' })
  saw.alert = `${await visible('.row')} rows, ${await visible('.heading')} headings, ${await visible('.search')} search fields`
  await show(connections.slice(0, 2), integrations, { alert: '' })
  saw['calm alert'] = `${await component.evaluate((e) => e.offsetHeight)} pixels`

  await show([{ ...connections[2], incident: 'i1' }, connections[0], { ...connections[5], state: 'needs_reauth' }], [])
  saw.entered = await texts('.attention .state')
  await examine('incident', 1440, 'light')
  await examine('incident-phone', 360, 'dark')
  saw.incident = `${await visible('.connected .retrying')} says "${await texts('.retrying')}", offers ${await texts('.connected .button:not(.main-button, .menu-button)')}`

  await show([{ ...connections[2], name: '<img src=x onerror=alert(1)>', account_name: 'شركة النور', holder: undefined }], integrations.slice(0, 2), { lang: 'de' })
  await examine('few', 360, 'light')
  saw.few = `${await visible('.search')} search fields`
  saw.markup = await texts('.attention :is(.name, .detail)')
  saw.language = `${await texts('.attention .heading')}, asks for ${await page.evaluate(() => globalThis.language)}`

  await show([
    { account: 'a', holder: { name: ada.name }, organisations: organisations('Acme') },
    { account: 'b', account_name: 'Acme', organisations: organisations('A', 'B', 'C', 'D') },
    { account: 'c', account_name: 'Invoices', holder: ada, organisations: organisations('Acme') },
    { account: 'acc_016qj4', holder: { email: 'same@acme.example' } },
    { account: 'acc_019690', holder: { email: 'same@acme.example' } },
    { account: 'd', organisations: [{ id: '1', removed: true }] },
  ].map(working), [])
  saw.names = await texts('.detail')
  saw.removed = `${await texts('.attention .state')}, offers ${await texts('.attention .main-button')}`

  await show([
    { account: 'a', unusable: { cause: 'token_refused', remedy: 'reconnect' } },
    { account: 'b', unusable: { cause: 'calls_failing', remedy: 'check_provider' } },
  ].map(working), [])
  saw.unusable = `${await texts('.attention .state')}, offers ${await texts('.attention .main-button')}`

  await show([
    { account: 'a', holder: { name: '<b>x</b>' }, organisations: [...organisations('شركة النور'), { id: '1', name: '<img src=x>', removed: true }] },
    { account: 'b', holder: { email: 'W'.repeat(240) + '@acme.example' }, organisations: organisations('شركة النور للتجارة (2) '.repeat(5), 'Z' + '\u0301'.repeat(90), 'C') },
    { account: 'c', name: 'Xero', holder: { name: 'דנה לוי' }, organisations: [{ id: '1', name: 'W'.repeat(200), removed: true }] },
  ].map(working), [])
  await examine('strangers', 1440, 'light')
  await examine('strangers-phone', 320, 'light')
  saw.strangers = `${await texts('.attention .row:first-child :is(.detail, .state)')}, ${await component.locator('.row :is(b, img)').count()} elements`
  saw.long = await texts('.connected .detail bdi:first-child')

  // Pages that set only the buttons' colour rely on their own colour for the text.
  await page.addStyleTag({ content: 'grantd-connections { --grantd-button: #fc0 } grantd-connections::part(heading) { text-transform: uppercase }' })
  const style = (selector, property) => component.locator(selector).first().evaluate((e, property) => getComputedStyle(e)[property], property)
  const asRGB = (color) => color.replace(/^color\(srgb (.*)\)$/, (_, parts) => `rgb(${parts.split(' ').map((part) => Math.round(part * 255)).join(', ')})`)
  saw['only a colour'] = `${asRGB(await style('.main-button', 'backgroundColor'))}, text ${asRGB(await style('.main-button', 'color'))}`
  saw.part = await style('.heading', 'textTransform')

  saw.faults = found.join('\n')
  await page.context().close()
  return saw
}
