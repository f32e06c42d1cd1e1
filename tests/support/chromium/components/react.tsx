'use client' // for Next.js
import 'grantd-connections'
import { useEffect, useRef } from 'react'

type Props = { server: string, session: string, changed: (account: string) => void }

export function Connections({ server, session, changed }: Props) {
  const element = useRef<HTMLElement>(null)
  useEffect(() => {
    const listening = new AbortController()
    element.current?.addEventListener('grantd-change', (event) => changed(event.detail.account), { signal: listening.signal })
    return () => listening.abort()
  }, [changed])
  return <grantd-connections ref={element} server={server} session={session} />
}
