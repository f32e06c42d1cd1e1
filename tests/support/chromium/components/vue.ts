// A page in Vue.
import { type GlobalComponents, h } from 'vue'
import 'grantd-connections'

type Props = InstanceType<GlobalComponents['grantd-connections']>['$props']

export const settings = (server: string, session: string, changed: (account: string) => void) => {
  const props: Props = { server, session, alert: false, onGrantdChange: (event) => changed(event.detail.account) }
  return () => h('grantd-connections', props)
}

// @ts-expect-error A session is a text.
export const wrong: Props = { session: 1 }
