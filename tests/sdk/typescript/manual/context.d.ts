// What the manual's snippets take from earlier snippets, or from the reader's application.
import type * as client from '@grantd/client'
import type { TestGrantd } from '@grantd/client/testing'
import type * as github from 'octokit'

/** The query of a request, as Express types it. */
interface ParsedQuery {
  [name: string]: undefined | string | ParsedQuery | (string | ParsedQuery)[]
}

interface Reply {
  redirect(status: number, url: string): void
  status(status: number): Reply
  send(text: string): void
}

type Handler = (request: { query: ParsedQuery; session: { tenant: string; user: string } }, response: Reply) => unknown

declare global {
  const Grantd: typeof client.Grantd
  const errorOfResponse: typeof client.errorOfResponse
  const findError: typeof client.findError
  const isEvent: typeof client.isEvent
  const isNeedsReauth: typeof client.isNeedsReauth
  const verifyWebhook: typeof client.verifyWebhook
  const Octokit: typeof github.Octokit

  const grantd: client.Grantd, account: client.Account, key: client.MintedKey, dev: TestGrantd
  const octokit: github.Octokit, issue: { owner: string; repo: string; title: string }
  const request: Request, response: Reply, headers: Headers, signal: AbortSignal
  const body: string, secret: string, confirmUrl: string, fakeSlackUrl: string, tenant: string, sessionToken: string
  const link: { id: string }
  const connectImap: (account: client.Account, user: string, server: object) => Promise<{ mailboxOpen(name: string): Promise<{ exists: number }>; logout(): Promise<void> }>
  const jobs: { setRunning(account: string, running: boolean): void }
  const app: { get(path: string, ...handlers: Handler[]): void }, requireSignIn: Handler
}
