// A page in React. Version 18 sets only attributes, so that listeners need a ref.
import { version } from 'react'
import 'grantd-connections'

type Props = { server: string, session: string, changed: (account: string) => void }

export function Settings({ server, session, changed }: Props) {
  const listener = version.startsWith('18')
    ? { ref: (e: HTMLElement | null) => e?.addEventListener('grantd-change', (event) => changed(event.detail.account)) }
    : { 'ongrantd-change': (event: HTMLElementEventMap['grantd-change']) => changed(event.detail.account) }
  return <grantd-connections server={server} session={session} alert={false} {...listener} />
}

// @ts-expect-error A session is a text.
export const wrong = () => <grantd-connections session={1} />
