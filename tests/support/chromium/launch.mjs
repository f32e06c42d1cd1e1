// Starts the browser for all scripts.
import { chromium } from 'playwright-core'

// Chromium reads only the last of such lists, so this one repeats what the scripts need of Playwright's.
const disabledFeatures = [
  // With it, Playwright can lose a page in a navigation and wait for ever:
  // https://github.com/microsoft/playwright/issues/37714, https://github.com/microsoft/playwright/issues/42068
  'RenderDocument',
  'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose', 'HttpsUpgrades', 'PaintHolding', 'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect', 'BlockOriginHeaderModificationOnRedirect', 'MediaRouter', 'Translate',
  // These ask Google's servers.
  'AimEnabled', 'NetworkTimeServiceQuerying', 'OptimizationHints',
]

const args = [
  `--disable-features=${disabledFeatures}`,
  // The servers of the tests sign their own certificates. Without this, each connection fails before it is made again.
  '--ignore-certificate-errors',
  // The browser reaches only this machine. Pages of oidc-provider would wait for a font from the Internet.
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost', '--no-proxy-server',
]

// stepTimeout ends a step that hangs. While other tests keep the processors busy, one can take a minute.
const stepTimeout = 150_000 // ms

// launch starts the browser at a path, with further options of Playwright.
export async function launch(executablePath, options) {
  const browser = await chromium.launch({ executablePath, args, ...options })
  return {
    async newContext(options) {
      const context = await browser.newContext(options)
      context.setDefaultTimeout(stepTimeout)
      return context
    },
    close: () => browser.close(),
  }
}

// launchInNamespace starts a browser that looks names up, for a test that has a network of its own.
export const launchInNamespace = (executablePath) => launch(executablePath, { args: args.filter((arg) => !arg.startsWith('--host-resolver-rules')) })

// launchWithProfile starts the browser with a folder in which it saves logins, and returns its one context.
export async function launchWithProfile(executablePath, profile, options) {
  const context = await chromium.launchPersistentContext(profile, { executablePath, args: [...args, '--password-store=basic'], ...options })
  context.setDefaultTimeout(stepTimeout)
  return context
}
