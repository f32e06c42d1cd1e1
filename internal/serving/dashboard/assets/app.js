// Comfort for the pages, which work without this script, too.

// The path of the dashboard, such as /ui/ or /grants/ui/.
const home = new URL('.', import.meta.url).pathname

// Buttons that copy the text of a field.
for (const button of document.querySelectorAll('[data-copy]')) {
  button.addEventListener('click', async () => {
    const field = document.getElementById(button.dataset.copy)
    field.select()
    try {
      await navigator.clipboard.writeText(field.value)
    } catch { // browsers allow it only over TLS and on this machine
      document.execCommand('copy')
    }
    button.textContent = 'Copied'
  })
}

// A double click sends a form once. The node would not act twice, but the browser would drop the first
// answer, which may have a secret that is shown only once.
document.addEventListener('click', (event) => {
  if (event.detail > 1 && event.target.closest('form[method=post] button:not([type=button])')) event.preventDefault()
})

// On a phone, a button stands in place of a list's filters, and says how many of them are set.
for (const filters of document.querySelectorAll(':not(details) > .filters')) {
  const fields = [...filters.querySelectorAll('label > :is(select, input:not([type=search]))')]
  if (fields.length < 2) continue
  const set = fields.filter((field) => field.value).length
  const toggle = Object.assign(document.createElement('button'), { type: 'button', className: 'small-only', textContent: set ? `Filters (${set})` : 'Filters' })
  const show = (open) => {
    filters.classList.toggle('folded', !open)
    toggle.setAttribute('aria-expanded', open)
  }
  toggle.addEventListener('click', () => show(filters.classList.contains('folded')))
  show(filters.closest('form').querySelector('[aria-invalid]') !== null)
  fields[0].parentElement.before(toggle)
}

// The box that selects all accounts of a page, and how many are selected.
const all = document.querySelector('[data-all]')
if (all) {
  const boxes = [...document.querySelectorAll('input[name=account]')]
  const count = document.querySelector('[data-count]')
  const tell = () => {
    const chosen = boxes.filter((box) => box.checked).length
    all.checked = chosen === boxes.length
    all.indeterminate = chosen > 0 && !all.checked
    count.textContent = chosen ? `${chosen} ${count.dataset.count}` : ''
  }
  all.hidden = false
  all.addEventListener('change', () => { for (const box of boxes) box.checked = all.checked; tell() })
  for (const box of boxes) box.addEventListener('change', tell)
  tell()
}

// The menu is a bar on small windows, and wider than they are.
document.querySelector('nav [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' })

// The key / leads to the search field, unless the person is typing.
const find = document.getElementById('find')
if (find) {
  find.nextElementSibling.hidden = false
  document.addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.ctrlKey || event.metaKey || event.altKey) return
    if (event.target.closest('input:not([type=checkbox], [type=radio]), select, textarea')) return
    event.preventDefault()
    find.focus()
    find.select()
  })
}

// Pages show times in UTC. Their tooltips have the person's own time zone.
const local = new Intl.DateTimeFormat(undefined, { dateStyle: 'short', timeStyle: 'long' })
for (const time of document.querySelectorAll('time')) time.title = local.format(new Date(time.dateTime))

// expired reports whether the page that came instead of ours asks the person to sign in.
const expired = (page) => page.querySelector('form[action$="/ui/signin"]') !== null
const load = async () => {
  const response = await fetch(location.href, { signal: AbortSignal.timeout(10_000) })
  return Object.assign(new DOMParser().parseFromString(await response.text(), 'text/html'), { ok: response.ok })
}
const clock = () => new Date().toISOString().slice(11, 19) + ' UTC'

// The page of events: the newest ones, as they happen.
const events = document.getElementById('events')
if (events?.dataset.stream) {
  const SHOWN = 200
  const AGAIN = 5_000 // ms
  const names = JSON.parse(events.dataset.names)
  const reasons = new Map(Object.entries(JSON.parse(events.dataset.reasons)))
  const live = document.getElementById('live')
  const moment = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit', second: '2-digit', timeZone: 'UTC', timeZoneName: 'short' })
  let newest = []
  let drawing = false
  const cell = (className, ...content) => {
    const td = document.createElement('td')
    td.className = className
    td.append(...content)
    return td
  }
  const tenants = new Map() // names by id; empty: it has none, or it is being asked for
  const askForNames = async () => {
    const ids = [...new Set(newest.map(({ data }) => data.tenant).filter((id) => id && !tenants.has(id)))].slice(0, 50)
    if (ids.length === 0) return
    for (const id of ids) tenants.set(id, '')
    const found = await fetch(home + 'events/tenants?' + new URLSearchParams({ ids })).then((r) => r.json()).catch(() => null)
    for (const [id, name] of Object.entries(found ?? {})) tenants.set(id, name)
    draw()
  }
  const link = ({ tenant, account, account_name: own }) => { // as nameAccount in names.go
    const customer = tenants.get(tenant)
    const id = account.slice(tenant.length + 1)
    const name = customer ? `${customer} · ${own && own !== customer ? own : id}` : own ?? account
    const a = document.createElement('a')
    a.href = home + 'accounts/' + account.split('/').map(encodeURIComponent).join('/')
    a.append(Object.assign(document.createElement('bdi'), { textContent: name }))
    return name === account ? [a] : [a, ' ', Object.assign(document.createElement('span'), { className: 'soft', textContent: account })]
  }
  const explain = (type, reason) => { // as explainLine in codes.go
    const text = type.startsWith('link:') && reasons.get('link:' + reason) || reasons.get(reason)
    return text ? [text, ' ', Object.assign(document.createElement('code'), { className: 'soft', textContent: reason })] : [reason ?? '']
  }
  const shorten = () => { // those of different shards come in any order
    newest = newest.sort((a, b) => b.timestamp.localeCompare(a.timestamp)).slice(0, SHOWN)
  }
  const draw = () => { // at most once a frame, however many come
    drawing = false
    shorten()
    events.replaceChildren(...newest.map(({ type, timestamp, data }) => {
      const row = document.createElement('tr')
      const about = data.account ? link(data) : [data.integration ?? '']
      row.append(cell('long', names[type] ?? type, document.createElement('br'), ...about), cell('more long', data.integration ?? ''), cell('more long', ...explain(type, data.reason)), cell('', moment.format(new Date(timestamp))))
      return row
    }))
    askForNames()
  }
  const add = (event) => {
    newest.push(JSON.parse(event.data))
    if (newest.length > 2 * SHOWN) shorten()
    if (!drawing) requestAnimationFrame(draw)
    drawing = true
  }
  let since = '' // when the stream ended
  const connect = () => {
    const stream = new EventSource(events.dataset.stream)
    for (const type of Object.keys(names)) stream.addEventListener(type, add)
    stream.onopen = () => {
      since = ''
      live.textContent = 'Live. The newest are on top.'
    }
    stream.onerror = () => {
      since ||= clock()
      live.textContent = `Not live since ${since}. Connecting again…`
      if (stream.readyState !== EventSource.CLOSED) return
      setTimeout(async () => {
        const page = await load().catch(() => undefined)
        if (page && expired(page)) location.reload()
        newest = [] // the stream begins anew
        connect()
      }, AGAIN)
    }
  }
  connect()
}

// replaceInPlace puts a fresh copy in place of an element, with the same sections open, tables scrolled and control
// focused. It does nothing and returns false if that would take a selection or the keyboard's place from the person.
function replaceInPlace(old, fresh) {
  const identity = (control) => [control.tagName, control.getAttribute('href'), control.title, control.ariaLabel ?? control.textContent].join('\n')
  const focused = old.contains(document.activeElement) ? document.activeElement : null
  const twin = focused && [...fresh.querySelectorAll(focused.tagName)].find((control) => identity(control) === identity(focused))
  const byKeyboard = focused?.matches(':focus-visible') ?? false
  const selection = getSelection()
  if (byKeyboard && !twin || selection.type === 'Range' && selection.containsNode(old, true)) return false
  const open = [...old.querySelectorAll('details')].map((details) => details.open)
  const scrolled = [...old.querySelectorAll('.scroll')].map((box) => box.scrollLeft)
  old.replaceWith(fresh)
  fresh.querySelectorAll('details').forEach((details, i) => { details.open = open[i] ?? details.open })
  fresh.querySelectorAll('.scroll').forEach((box, i) => { box.scrollLeft = scrolled[i] ?? 0 })
  twin?.focus({ preventScroll: true, focusVisible: byKeyboard })
  return true
}

// The element with data-live stays current, unless the person has paused that or is in the middle of
// it. Otherwise the page says since when it is not current. The attribute may have the seconds between
// two requests. When the page comes without such an element, what it waited for is over, and it is loaded anew.
const changing = document.querySelector('[data-live]')
if (changing) {
  const PERIOD = 1000 * (Number(changing.dataset.live) || 15) // ms
  const OLD = Math.max(2.5 * PERIOD, 30_000)
  const asOf = document.getElementById('asof')
  const pause = Object.assign(document.createElement('button'), { type: 'button', className: 'plain', textContent: 'Pause' })
  let shown = performance.now()
  let paused = false
  let loading = false
  const say = (state, text) => {
    document.body.classList.toggle('old', state === 'old')
    asOf.className = state
    if (state === 'old') asOf.role = 'alert'
    else asOf.removeAttribute('role')
    asOf.replaceChildren(text, asOf.querySelector('time'))
  }
  const renew = async () => {
    if (paused || loading || document.hidden) return
    loading = true
    const page = await load().catch(() => undefined)
    loading = false
    if (paused) return
    const fresh = page?.querySelector('[data-live]')
    if (fresh && replaceInPlace(document.querySelector('[data-live]'), fresh)) {
      const [omissions, freshOmissions] = [document, page].map(root => root.querySelector('#omissions'))
      if (omissions.textContent !== freshOmissions.textContent) omissions.replaceWith(freshOmissions)
      asOf.querySelector('time').replaceWith(page.querySelector('#asof time'))
      const menu = document.querySelector('nav')
      if (!menu.contains(document.activeElement)) menu.replaceChildren(...page.querySelector('nav').childNodes)
      shown = performance.now()
    } else if (page && (expired(page) || page.ok && !fresh)) {
      location.reload()
      return
    }
    if (fresh && performance.now() - shown < OLD) say('live', 'Live, as of ')
    else if (!asOf.role) say('old', 'Not current since ')
  }
  pause.addEventListener('click', () => {
    paused = !paused
    pause.textContent = paused ? 'Resume' : 'Pause'
    say('', paused ? 'Paused, as of ' : 'As of ')
    renew()
  })
  asOf.after(' ', pause)
  say('live', 'Live, as of ')
  setInterval(renew, PERIOD)
  document.addEventListener('visibilitychange', renew)
}
