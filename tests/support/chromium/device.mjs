// Types the code of a device authorization at oidc-provider, signs in and consents
// as a person does, and prints as JSON what the last page says. Standard input has
// the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { launch } from './launch.mjs'

const { executable, address, code, login } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const page = await (await browser.newContext()).newPage()
await page.goto(address)
await page.locator('input[name=user_code]').fill(code)
await page.locator('button[type=submit]').first().click()
await page.locator('button[type=submit]', { hasText: 'Continue' }).click() // it is the device that they hold
await page.locator('input[name=login]').fill(login)
await page.locator('input[name=password]').fill('any')
await page.locator('button[type=submit]').click()
await page.locator('button[type=submit]', { hasText: 'Continue' }).click()
await page.getByText('Sign-in Success').first().waitFor()
process.stdout.write(JSON.stringify({ text: await page.locator('body').innerText() }))
await browser.close()
