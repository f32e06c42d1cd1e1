// A page without a framework.
import 'grantd-connections'

export function settings(server: string, session: string, changed: (account: string) => void) {
  const connections = document.createElement('grantd-connections')
  connections.setAttribute('server', server)
  connections.setAttribute('session', session)
  connections.addEventListener('grantd-change', (event) => changed(event.detail.account))
  // @ts-expect-error There is no such field.
  connections.addEventListener('grantd-change', (event) => event.detail.nothing)
  return connections
}
