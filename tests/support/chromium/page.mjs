// What a test may want to know of a page as it is now, and how it gets to the next one.
import { setTimeout } from 'node:timers/promises'

// follow clicks on something that leads to another page, and returns when that page has its styles and
// scripts. A click alone returns when the page begins to arrive.
export async function follow(control) {
  await control.click()
  await control.page().waitForLoadState().catch(async (error) => {
    error.message += `\nThe browser says that the page is: ${await readyState(control.page())}`
    throw error
  })
}

// readyState asks the browser without Playwright's knowledge of the page. That tells a page that hangs
// from one that Playwright has lost.
async function readyState(page) {
  const ask = async () => {
    const cdp = await page.context().newCDPSession(page)
    return (await cdp.send('Runtime.evaluate', { expression: 'document.readyState' })).result.value
  }
  return Promise.race([ask().catch(String), setTimeout(10_000, 'not answering', { ref: false })])
}

// kept is everything that outlives the page's script, of the page and of its browser.
export const kept = async (page) => ({
  session: await page.evaluate(() => ({ ...sessionStorage })),
  local: await page.evaluate(() => ({ ...localStorage })),
  databases: await page.evaluate(async () => (await indexedDB.databases()).length + (await caches.keys()).length),
  cookies: await page.context().cookies(),
  url: page.url(),
  history: await page.evaluate(() => ({ entries: history.length, state: history.state, name: window.name })),
})

// overflow is by how many CSS pixels the page is wider than the window, and
// what sticks out of the window or of itself: only the content of a scroll box may.
export const overflow = (page) => page.evaluate(() => {
  const { scrollWidth, clientWidth } = document.documentElement
  const wide = [...document.querySelectorAll('main, main *, header, header *')].filter((e) =>
    e.checkVisibility() && !e.closest('.scroll, nav') &&
    (e.getBoundingClientRect().right > clientWidth || (e.clientWidth > 0 && e.scrollWidth > e.clientWidth && !e.matches('input, select'))))
  // A text that may break anywhere never overflows. It becomes a column of letters instead.
  const squeezed = [...document.querySelectorAll('main *, header *')].filter((e) => [...e.childNodes].some((node) => {
    if (node.nodeType !== Node.TEXT_NODE || !e.checkVisibility()) return false
    const range = new Range()
    range.selectNode(node)
    const lines = new Set([...range.getClientRects()].map((box) => box.top)).size
    return lines > 2 && node.data.trim().length < 3 * lines
  }))
  return { pixels: scrollWidth - clientWidth, elements: [...wide, ...squeezed].map((e) => e.outerHTML.slice(0, 120)) }
})

// beyond is by how many CSS pixels the widest table is wider than its scroll box: its last columns
// are out of view.
export const beyond = (page) => page.locator('.scroll').evaluateAll((all) => Math.max(0, ...all.map((e) => e.scrollWidth - e.clientWidth)))

// enlarge gives the page a wide font and larger letters, as some people have them.
export const enlarge = (page) => page.evaluate(() => {
  for (const e of document.querySelectorAll('body, body *')) e.style.font = '1.25rem/1.5 monospace'
})

// controls are the elements that a mouse can use: the keyboard must get to each.
const controls = 'a[href], button:enabled, input:enabled, select:enabled, textarea:enabled, summary, [tabindex="0"]'

// walk presses Tab once around the page, and tells which controls it did not
// get to, and which do not show that they have the focus.
export async function walk(page) {
  await page.evaluate((controls) => {
    document.activeElement.blur()
    for (const e of document.querySelectorAll(controls)) if (e.checkVisibility()) e.dataset.control = ''
  }, controls)
  const count = await page.locator('[data-control]').count()
  const unseen = []
  for (let i = 0; i <= count; i++) { // one more: the browser's own controls may come first
    await page.keyboard.press('Tab')
    unseen.push(await page.evaluate(() => {
      const e = document.activeElement
      delete e.dataset.control
      const { outlineStyle, outlineWidth } = getComputedStyle(e)
      return e !== document.body && (outlineStyle === 'none' || outlineWidth === '0px') ? e.outerHTML.slice(0, 120) : ''
    }))
  }
  const unreached = await page.locator('[data-control]').evaluateAll((all) => all.map((e) => e.outerHTML.slice(0, 120)))
  return { count, unreached, unseen: unseen.filter(Boolean) }
}

// named are the controls as a screen reader tells of them: role and name.
export async function named(page) {
  const cdp = await page.context().newCDPSession(page)
  const { nodes } = await cdp.send('Accessibility.getFullAXTree')
  await cdp.detach()
  const roles = ['textbox', 'button', 'checkbox', 'combobox', 'link', 'region', 'table']
  return nodes.filter((n) => !n.ignored && roles.includes(n.role?.value))
    .map((n) => ({ role: n.role.value, name: n.name?.value ?? '' }))
}

// faults are the rules of WCAG 2.2 A and AA that the page breaks, as far as
// axe can tell, contrast included. only limits it to one rule.
export async function faults(page, axe, only) {
  if (!await page.evaluate(() => Boolean(globalThis.axe))) await page.evaluate(axe.source)
  const runOnly = only ? { type: 'rule', values: [only] } : undefined
  const { violations } = await page.evaluate((runOnly) => globalThis.axe.run({ resultTypes: ['violations'], runOnly }), runOnly)
  return violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${v.help}: ${n.html.slice(0, 160)}`))
}
