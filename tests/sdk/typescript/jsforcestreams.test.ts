// Blobs and uploads of jsforce, which ties a stream to the first attempt of its request.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { PassThrough, Readable } from 'node:stream'
import { buffer, text } from 'node:stream/consumers'
import { describe, test, type TestContext } from 'node:test'
import { codeOf, Grantd, isNeedsReauth } from '@grantd/client'
import { Connection } from 'jsforce'
import jsforce1 from 'jsforce-1'
import { dev, json, serve, unique } from './node.js'

const file = randomBytes(1 << 20)
const options = { timeout: 120_000 }

async function connect(t: TestContext, Client: typeof Connection) {
  const org = { uploads: [] as string[], forbidden: '' }
  const url = await serve(t, async (request, response) => {
    const { authorization = '' } = request.headers
    const body = await text(request)
    if (!(await dev.check(authorization)).valid) json(response, 401, [{ errorCode: 'INVALID_SESSION_ID', message: 'Session expired or invalid' }])
    else if (authorization === org.forbidden) json(response, 403, [{ errorCode: 'INSUFFICIENT_ACCESS', message: 'No access' }])
    else if (request.url?.includes('/missing/')) json(response, 404, [{ errorCode: 'NOT_FOUND', message: 'Not found' }])
    else if (request.method === 'PUT') json(response, 200, { uploads: org.uploads.push(body) })
    else response.end(file)
  })
  const name = `${unique('streams')}/crm`
  const reconnect = (instance_url = url) => dev.connect(name, { facts: { instance_url } })
  await reconnect()
  const account = new Grantd({ addr: dev.addr, key: dev.key }).account(name)
  const salesforce = await account.jsforce(Client)
  function download(id = 'there'): Promise<Buffer> {
    const blob = salesforce.sobject('Attachment').record(id).blob('Body')
    const copy = blob.pipe(new PassThrough())
    blob.on('error', (error) => copy.destroy(error))
    return buffer(copy)
  }
  async function upload(): Promise<void> {
    const request = salesforce.request({ method: 'PUT', url: '/things' })
    Readable.from(['a ', 'stream']).pipe(request.stream())
    await request
  }
  return { account, salesforce, org, reconnect, download, upload, hasFile: async () => assert.ok(file.equals(await download())) }
}

for (const [version, Client] of Object.entries({ 1: jsforce1.Connection, 3: Connection })) {
  describe(`the streams of jsforce ${version}`, () => {
    test('wait for the present token', options, async (t) => {
      const { account, org, hasFile, upload, reconnect } = await connect(t, Client)
      await hasFile()
      for (const call of [hasFile, upload]) {
        await dev.revoke(account)
        await reconnect()
        account.clearCache()
        await call()
      }
      assert.deepEqual(org.uploads, ['a stream'])
    })

    test('fail while the account does not work', options, async (t) => {
      const { account, org, download, upload } = await connect(t, Client)
      await account.disconnect({ revoke: 'never' })
      for (const call of [download, upload]) await assert.rejects(call(), (error) => codeOf(error) === 'disconnected')
      assert.deepEqual(org.uploads, [])
    })

    test('are not repeated without their body', options, async (t) => {
      const { account, org, upload } = await connect(t, Client)
      await dev.expire(account)
      await assert.rejects(upload(), { code: 'token_refused' })
      await upload()
      assert.deepEqual(org.uploads, ['a stream'])
    })

    test('can be opened during a refresh', options, async (t) => {
      const { account, salesforce, download } = await connect(t, Client)
      const delegate = salesforce._refreshDelegate as unknown as { refresh(since: number, callback: () => void): unknown }
      const refreshed = once(salesforce, 'refresh')
      delegate.refresh(Date.now(), () => undefined)
      await Promise.all([download(), refreshed])
      assert.equal((await dev.counts(account)).provider_refreshes, 1)
    })
  })
}

test('a blob of jsforce 3 has the file after a refusal, and never the body of an error', options, async (t) => {
  const { account, org, reconnect, download, hasFile } = await connect(t, Connection)
  await dev.expire(account)
  await hasFile()

  org.forbidden = `Bearer ${await account.accessToken()}`
  await reconnect()
  await hasFile()

  await assert.rejects(download('missing'), { errorCode: 'NOT_FOUND' })
  await dev.revoke(account)
  await assert.rejects(download(), isNeedsReauth)
})

test("a stream of jsforce 1 sends no instance another's token", options, async (t) => {
  const { account, reconnect, download } = await connect(t, jsforce1.Connection)
  await reconnect(await serve(t, (_, response) => response.end('moved')))
  account.clearCache()
  await assert.rejects(download(), /another instance/)
  assert.equal(String(await download()), 'moved')
})
