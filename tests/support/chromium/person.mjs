// What a customer does on the way from a connect link to the provider and back.

// authorise opens the link, signs in and consents at oidc-provider, and returns the text of
// the page at the end.
export async function authorise(page, link, login) {
  await page.goto(link)
  return consent(page, login, '**/callback?**')
}

// consent does the same from the page of a link. end is the URL at which the person ends.
export async function consent(page, login, end) {
  await page.getByRole('button').click()
  await logIn(page, login)
  await page.waitForURL(end)
  return page.locator('body').innerText()
}

// logIn goes through the two pages of oidc-provider.
export async function logIn(page, login) {
  await page.locator('input[name=login]').fill(login)
  await page.locator('input[name=password]').fill('any')
  await page.locator('button[type=submit]').click()
  await page.locator('button[type=submit]', { hasText: 'Continue' }).click()
}

// closedBy does the last step in a popup, and waits until the popup has closed itself. That can interrupt the step.
export async function closedBy(popup, step) {
  await Promise.all([popup.waitForEvent('close'), step().catch((error) => { if (!popup.isClosed()) throw error })])
}
