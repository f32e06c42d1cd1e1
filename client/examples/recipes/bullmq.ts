// bullmq.ts
import { codeOf, findError, type Account, type Grantd } from '@grantd/client'
import { DelayedError, Queue, Worker, type Job, type WorkerOptions } from 'bullmq'
import type { Redis } from 'ioredis'

/** Runs a queue's jobs until the signal aborts. A job waits while its account does not work. */
export async function runWorker<Data extends { account: string }>(
  grantd: Grantd,
  name: string,
  work: (job: Job<Data>, account: Account) => Promise<unknown>,
  options: WorkerOptions & { connection: Redis },
  signal?: AbortSignal,
): Promise<void> {
  const redis = options.connection
  const queue = new Queue(name, { connection: redis, prefix: options.prefix })
  const waiting = (account: string) => queue.toKey(`waiting:${account}`)

  async function run(job: Job<Data>, lock?: string): Promise<unknown> {
    const account = grantd.account(job.data.account)
    const id = String(job.id)
    // All runs of a recurring job share one slot, so only one of them waits.
    const slot = [waiting(account.name), job.repeatJobKey ? `repeat:${job.repeatJobKey}` : id] as const
    if ((await redis.hget(...slot)) === id) await redis.hdel(...slot)
    if (!isHalting(await stateOf(account))) {
      try {
        return await work(job, account)
      } catch (error) {
        const mustWait = isHalting(codeOf(error)) || findError(error)?.temporary
        const state = mustWait ? undefined : await stateOf(account)
        if (state !== undefined && !isHalting(state)) throw error
      }
    }
    await redis.hsetnx(...slot, id)
    if (job.repeatJobKey && (await redis.hget(...slot)) !== id) return 'skipped'
    // A delay uses no attempt. It also ends by itself, so a missed event strands no job.
    await job.moveToDelayed(Date.now() + 10 * 60_000, lock)
    // No event will come if the account is already active again, or if grantd is down.
    if (!isHalting(await stateOf(account))) await reschedule(job, 5000)
    throw new DelayedError()
  }

  // By default, BullMQ fails a job whose worker has died twice.
  const worker = new Worker<Data>(name, run, { maxStalledCount: 100, ...options })
  try {
    for await (const { account, state } of grantd.follow({}, { signal })) {
      if (state !== 'active') continue
      for (const [field, id] of Object.entries(await redis.hgetall(waiting(account)))) {
        const job = await queue.getJob(id)
        await (job ? reschedule(job, 0) : redis.hdel(waiting(account), field))
      }
    }
  } finally {
    await worker.close()
    await queue.close()
  }
}

/** Reading the account also updates the cache. The state is undefined while grantd is down. */
async function stateOf(account: Account): Promise<string | undefined> {
  try {
    const info = await account.info({ signal: AbortSignal.timeout(2000) })
    return info.state
  } catch (error) {
    return findError(error)?.temporary ? undefined : codeOf(error)
  }
}

function isHalting(stateOrCode: string | undefined): boolean {
  return stateOrCode === 'needs_reauth' || stateOrCode === 'disconnected'
}

/** It fails if another worker has resumed the job. After any other failure, the first delay applies. */
async function reschedule(job: Job, delay: number): Promise<void> {
  await job.changeDelay(delay).catch(() => undefined)
}
