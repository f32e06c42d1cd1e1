// Takes the manual's pictures of the dashboard. Standard input has the JSON object of which the
// names are taken below. It prints the text of each page and the flaws that it has found, as JSON.
import { text } from 'node:stream/consumers'
import { join } from 'node:path'
import axe from 'axe-core'
import { launch } from './launch.mjs'
import { beyond, faults, overflow } from './page.mjs'

const { url, executable, key, pages, folder, all, folderOfAll } = JSON.parse(await text(process.stdin))
const browser = await launch(executable)
const context = await browser.newContext({ viewport: { width: 1280, height: 900 } })
const page = await context.newPage()
await page.goto(url + '/ui/')
await page.getByLabel('API key').fill(key)
await page.keyboard.press('Enter')
await page.getByRole('heading', { name: 'Overview' }).waitFor()

const texts = {}
for (const [file, path] of Object.entries(pages)) {
  await page.goto(url + path)
  texts[file] = await page.getByRole('main').innerText()
  await page.screenshot({ path: join(folder, file) })
}
const flaws = []
for (const [name, path] of Object.entries(folderOfAll ? all : {})) {
  await page.goto(url + path)
  for (const [colorScheme, width] of [['light', 1440], ['dark', 1440], ['dark', 360], ['light', 360]]) {
    const look = `${name}-${colorScheme}-${width}`
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize({ width, height: 900 })
    await page.screenshot({ path: join(folderOfAll, look + '.png'), fullPage: true, clip: { x: 0, y: 0, width, height: 1800 } })
    const wide = await overflow(page)
    const found = [...await faults(page, axe, colorScheme === 'dark' ? 'color-contrast' : undefined), ...wide.elements]
    if (wide.pixels + await beyond(page) > 0) found.push('the page or a table is wider than the window')
    flaws.push(...found.map((flaw) => `${look}: ${flaw}`))
  }
}
await browser.close()
console.log(JSON.stringify({ texts, flaws }))
