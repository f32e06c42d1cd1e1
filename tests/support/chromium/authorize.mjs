// Goes through one connect link as a customer does, and prints as JSON where that ended.
// Standard input has the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { launch } from './launch.mjs'
import { authorise } from './person.mjs'

const { executable, link, login } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const context = await browser.newContext()
const page = await context.newPage()
const seen = await authorise(page, link, login)
process.stdout.write(JSON.stringify({ url: page.url(), text: seen }))
await browser.close()
