// Signs in to an application, follows a link that the application confirms, and prints as JSON the
// text of the page at the end. Standard input has the JSON object of which the names are taken below.
import { text } from 'node:stream/consumers'
import { launch } from './launch.mjs'
import { consent } from './person.mjs'

const { executable, app, user, link } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const context = await browser.newContext()
await context.addCookies([{ name: 'user', value: user, url: app }])
const page = await context.newPage()
await page.goto(link)
process.stdout.write(JSON.stringify(await consent(page, user, `${app}/confirm?**`)))
await browser.close()
