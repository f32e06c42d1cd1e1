// Disconnects the account on a page of tests/pages/testdata/bundlers, and prints the page's heading and the browser's
// complaints as JSON. Standard input has the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { launch } from './launch.mjs'

const { executable, product } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const context = await browser.newContext({ locale: 'en-GB' })
const complaints = []
context.on('weberror', (error) => complaints.push(String(error.error())))
const page = await context.newPage()
await page.goto(product)
await page.getByRole('button', { name: 'More actions' }).click()
await page.getByRole('button', { name: 'Disconnect' }).click()
await page.getByRole('dialog').getByRole('button', { name: 'Disconnect' }).click()
const heading = await page.getByRole('heading', { name: /^Changed: (?!nothing)/ }).textContent()
await browser.close()
process.stdout.write(JSON.stringify({ heading, complaints }))
