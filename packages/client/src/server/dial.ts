import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import type { Address } from '../base/address.js'
import { type Addresses, hostNames } from './host-names.js'

/** Resolves a socket's host name. `onMoved` is called if the socket was given addresses that the name no longer has. */
const lookupFor =
  (family: number, onMoved: (error: Error) => void): LookupFunction =>
  (host, { all }, done) => {
    hostNames.resolve(host, family).then(
      ({ addresses, renewed }) => {
        const [first] = addresses
        if (all || !first) done(null, [...addresses])
        else done(null, first.address, first.family)
        void renewed?.then((current) => overlap(addresses, current) || onMoved(new Error(`${host} has a new address`)))
      },
      (error: Error) => done(error, []),
    )
  }

const overlap = (a: Addresses, b: Addresses): boolean =>
  a.some((one) => b.some(({ address }) => address === one.address))

interface DialOptions {
  readonly tls: ConnectionOptions | undefined
  readonly family: number
}

/** Returns a socket that is still connecting. */
export const openSocket = ({ host, port }: Address, { tls, family }: DialOptions): Socket => {
  const target = { host, port, family, lookup: lookupFor(family, (error) => socket.destroy(error)) }
  // Node.js verifies the certificate by the host's name, but does not tell it to the server by itself.
  const named = isIP(host) === 0 ? { servername: host } : {}
  const socket: Socket = tls ? connectTls({ ...target, ...named, ...tls }) : connectTcp(target)
  return socket
}

/**
 * Opens a connection, TLS handshake included, without a listener left on it. When `signal` is aborted the socket is
 * destroyed at once and the promise rejects with the signal's reason.
 */
export const dial = (
  address: Address,
  { tls, family, signal }: DialOptions & { readonly signal: AbortSignal },
): Promise<Socket> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const socket = openSocket(address, { tls, family })
    const settle = () => {
      signal.removeEventListener('abort', onAbort)
      socket.off(tls ? 'secureConnect' : 'connect', onOpen)
      socket.off('error', onError)
      // Between two owners nobody listens, and an error event without a listener would end the process.
      socket.on('error', () => {})
    }
    const onOpen = () => {
      settle()
      resolve(socket)
    }
    const onError = (error: Error) => {
      settle()
      socket.destroy()
      reject(error)
    }
    const onAbort = () => onError(signal.reason)
    signal.addEventListener('abort', onAbort)
    socket.once(tls ? 'secureConnect' : 'connect', onOpen)
    socket.once('error', onError)
  })
