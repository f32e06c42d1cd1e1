'use client'
import { useState } from 'react'
import { Connections } from './connections'
import props from './props.json'

export default function Settings() {
  const [account, setAccount] = useState('nothing')
  return <><h1>Changed: {account}</h1><Connections {...props} changed={setAccount} /></>
}
