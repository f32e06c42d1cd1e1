// Opens connect links and the dashboard in a browser whose password manager has a login for their origin, and
// prints what it saw as JSON; tests/pages/passwords_browser_test.go says what it should have seen.
// Standard input has the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { launchWithProfile } from './launch.mjs'
import { follow } from './page.mjs'

const { executable, profile, signIn, links, pasted, scripted } = JSON.parse(await text(process.stdin))

const context = await launchWithProfile(executable, profile, { permissions: ['clipboard-read', 'clipboard-write'] })
const page = await context.newPage()

// saveLogin does what the button "Add" of the password manager does. The login has no user name, like a
// saved key. Chromium fills such a login into more forms than one with a name.
async function saveLogin(url) {
  await page.goto('chrome://password-manager/passwords')
  await page.evaluate((url) => new Promise((saved, failed) => {
    chrome.passwordsPrivate.onSavedPasswordsListChanged.addListener((all) => { if (all.length > 0) saved() })
    chrome.passwordsPrivate.addPassword({ url, username: '', password: 'of-another-provider', note: '', useAccountStore: false }).catch(failed)
  }), url)
}

// filledUnasked returns the names of the fields that the manager fills in when a link opens. No event
// says that it has left a form alone. So the page gets a second, ordinary sign-in form: when that
// is filled, the manager has the login and has dealt with the first form.
async function filledUnasked(link) {
  await page.goto(link)
  await page.evaluate(() => document.body.insertAdjacentHTML('beforeend',
    '<form id="ordinary"><input name="user" autocomplete="username"><input name="pass" type="password" autocomplete="current-password"></form>'))
  await page.locator('#ordinary [type=password]:autofill').waitFor()
  return page.locator('main input:autofill').evaluateAll((all) => all.map((input) => input.name))
}

async function paste(field, value) {
  await field.focus()
  await page.evaluate((value) => navigator.clipboard.writeText(value), value)
  await page.keyboard.press('ControlOrMeta+V')
}

// setByScript fills in a field as the extensions of password managers do.
const setByScript = (field, value) => field.evaluate((input, value) => {
  input.value = value
  for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }))
}, value)

// send enters values in one way, sends the form, and returns the heading of the answer.
async function send({ link, values }, enter) {
  await page.goto(link)
  for (const [name, value] of Object.entries(values)) await enter(page.locator(`[name=${name}]`), value)
  await follow(page.locator('main button'))
  return page.getByRole('heading', { level: 1 }).innerText()
}

await send(signIn, paste)
await saveLogin(new URL(pasted.link).origin)
const saw = { filled: {} }
for (const [name, link] of Object.entries(links)) saw.filled[name] = await filledUnasked(link)
saw.pasted = await send(pasted, paste)
saw.scripted = await send(scripted, setByScript)

await context.close()
process.stdout.write(JSON.stringify(saw))
