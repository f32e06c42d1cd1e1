// What the compiler must accept and refuse in React, besides the README's sample in react.tsx.
import 'grantd-connections'

export const right = () => <grantd-connections alert={false} ongrantd-change={(event) => event.detail.account} />

// @ts-expect-error A session is a text.
export const wrong = () => <grantd-connections session={1} />
