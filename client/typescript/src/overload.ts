// When to ask again after grantd has refused a request.
import { GrantdError, isTemporary } from './errors.js'
import { MINUTE, SECOND, Stopwatch } from './time.js'

/** How long a token is used without asking again, after grantd had no better one or did not answer. */
export const RETRY_PAUSE = SECOND

/** Lengthens a pause at random by up to `extra`, so that callers that were refused together do not return together. */
export function spread(pause: number, extra = pause): number {
  return pause + Math.random() * Math.max(extra, 0)
}

export function pauseAfter(error: unknown): number {
  return isTemporary(error) && error.retryAfter ? Math.min(error.retryAfter * SECOND, MINUTE) : RETRY_PAUSE
}

/** Returns how long a token that expires in `remaining` is used without asking grantd, after a lookup has failed. */
export function renewalPause(error: unknown, remaining: number): number {
  const pause = pauseAfter(error)
  if (!isTemporary(error) || error.code !== 'overloaded') return pause
  return spread(pause, Math.min(pause, (remaining - pause) / 2)) // The other half is left for the renewal.
}

/** grantd's refusal of a refresh for which it has no capacity. */
export class Overload {
  readonly #refusal: GrantdError
  readonly #minTtl: number
  readonly #clock = new Stopwatch()

  private constructor(refusal: GrantdError, minTtl: number) {
    this.#refusal = refusal
    this.#minTtl = minTtl
  }

  static of(error: unknown, minTtl: number): Overload | undefined {
    return isTemporary(error) && error.waitCause === 'overloaded' && error.retryAfter ? new Overload(error, minTtl) : undefined
  }

  /** Reports whether it is too early for a lookup. One with a smaller `minTtl` may need no refresh. */
  blocks(minTtl: number): boolean {
    return minTtl >= this.#minTtl && this.#clock.elapsed < pauseAfter(this.#refusal)
  }

  /** Returns the refusal with a `retryAfter` that is spread. */
  error(): GrantdError {
    const { code, detail, retryAfter = 0 } = this.#refusal
    return Object.assign(new GrantdError(code, detail, this.#refusal), { retryAfter: Math.round(spread(retryAfter)) })
  }
}
