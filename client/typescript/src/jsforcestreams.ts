// The streams of a jsforce connection, such as blobs. jsforce ties a stream to the first attempt of its request.
import { GrantdError } from './errors.js'
import type { HttpRequest, Outgoing, Sending } from './jsforcetransport.js'

/** A stream of jsforce 3, which takes a request's body and gives that of the answer. */
interface Duplex {
  pipe(destination: unknown): unknown
  once(event: 'response', listener: (response: { statusCode: number }) => void): unknown
  destroy(error?: unknown): unknown
}

export interface Requester {
  request(...args: unknown[]): Sending
}

/** Gives the stream of a request of jsforce 3 the body of the attempt that succeeds, and never that of an error. */
export class Downloads {
  readonly #destinations = new WeakMap<HttpRequest, unknown>()

  /** It must get each attempt of a request, before jsforce does. */
  watch(request: HttpRequest, attempt: Sending): void {
    const stream = attempt.stream() as Duplex
    const pipe = stream.pipe.bind(stream)
    stream.pipe = (destination) => {
      if (!this.#destinations.has(request)) this.#destinations.set(request, destination)
      return destination
    }
    // jsforce connects the streams at once. A later call of pipe reads the body for the promise.
    queueMicrotask(() => (stream.pipe = pipe))
    stream.once('response', ({ statusCode }) => {
      const destination = this.#destinations.get(request)
      if (destination && statusCode < 400) pipe(destination)
    })
  }

  /** Reports whether jsforce is repeating a request whose body came from its stream. */
  isRepeatedUpload(request: HttpRequest): boolean {
    return this.#destinations.has(request) && mayUpload(request)
  }
}

/**
 * Makes a stream of jsforce 3 fail with its request. By itself, it would wait for ever, and the error would be an
 * unhandled rejection, because methods such as `blob` drop the promise.
 */
export function failStreams(connection: Requester): void {
  const request = connection.request.bind(connection)
  connection.request = (...args) => {
    const sending = request(...args)
    const stream = sending.stream() as Duplex
    const then = sending.then.bind(sending)
    let isAwaited = false
    return Object.assign(sending, {
      then(...handlers: Parameters<typeof then>) {
        isAwaited = true
        return then(...handlers)
      },
      stream() {
        // A caller who gets the error from the promise may have no listener for it on the stream.
        void then(undefined, (error: unknown) => stream.destroy(isAwaited ? undefined : error))
        return stream
      },
    })
  }
}

/**
 * Lets a stream of jsforce 1, which is the outgoing request itself, send nothing until its headers are known. It fails
 * if they never are.
 */
export function holdBack(outgoing: Outgoing, headers: Promise<HttpRequest['headers']>): void {
  const methods = { write: outgoing.write.bind(outgoing), end: outgoing.end.bind(outgoing) }
  const held: (() => unknown)[] = []
  // The first call fixes the headers. The package would later add a length of 0, for lack of a body.
  let hadLength: boolean | undefined
  for (const name of ['write', 'end'] as const) {
    outgoing[name] = (...args) => {
      hadLength ??= Boolean(outgoing.hasHeader('content-length'))
      held.push(() => methods[name](...args))
      return false
    }
  }
  headers
    .then((known = {}) => {
      Object.assign(outgoing, methods)
      for (const [name, value] of Object.entries(known)) outgoing.setHeader(name, value)
      if (hadLength === false) outgoing.removeHeader('content-length')
      for (const call of held) call()
      outgoing.emit('drain')
    })
    .catch((error: unknown) => outgoing.emit('error', error))
}

export function mayUpload({ method, body }: HttpRequest): boolean {
  return body === undefined && /^(post|put|patch)$/i.test(method)
}

/** jsforce would repeat the request without its body. */
export function refusedUpload(): GrantdError {
  return new GrantdError('token_refused', 'Salesforce has refused the token, and a stream cannot be sent twice. Send it again.')
}
