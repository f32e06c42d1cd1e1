// The types of <grantd-connections>, also in React and Vue. docs/connect/component.md of grantd explains
// attributes and events.

/** The detail of grantd-change. */
export interface Connection {
  account: string
  provider: string
  state: 'pending' | 'active' | 'needs_reauth' | 'disconnected'
  reason: string
  /** Set while grantd retries a refused account by itself, so that the customer need not reconnect yet. */
  incident?: string
  /** Set if the account is active, but callers cannot use it. */
  unusable?: { cause: string; since: string; remedy: string; resource?: string }
  /** The scopes that the customer has not allowed. It is absent if there are none. */
  missing_scopes?: string[]
  /** In a user's session, true for an account of the whole tenant, which the user cannot change. */
  shared?: boolean
  /** Whose account it is at the provider. These texts come from the provider's users, so escape them. */
  holder?: { name?: string; email?: string }
  /** The companies, workspaces or sites that the account opens. Their names need escaping too. */
  organisations?: { id: string; name?: string; removed?: true }[]
}

export interface GrantdConnectionsAttributes {
  /** The key that your backend gets from POST /v1/sessions. */
  session?: string
  /** The address of your grantd nodes. */
  server?: string
  /** Show only connections that need the customer. */
  alert?: boolean
  /** The level of the sections' headings in your page's outline. The default is 2. */
  'heading-level'?: number | string
  /** What happens if the customer connects an account that they have connected already. The default is `refuse`, which asks them. */
  duplicates?: 'refuse' | 'reconnect' | 'add'
  /** Let the customer choose one organisation if their consent opens several. */
  'choose-organisation'?: boolean
  /** At a reconnect, name the account neither to the provider nor on the link's pages. */
  'omit-hint'?: boolean
}

export interface GrantdConnectionsEvents {
  /** An account was connected, reconnected or disconnected here, or its state or its missing scopes have changed. */
  'grantd-change': CustomEvent<Connection>
  /** The session has expired. Set a new key as the attribute `session`, and the customer's action continues. */
  'grantd-expired': CustomEvent<null>
}

declare global {
  interface HTMLElementTagNameMap {
    'grantd-connections': HTMLElement
  }
  interface HTMLElementEventMap extends GrantdConnectionsEvents {}
}

type Listeners = { [Name in keyof GrantdConnectionsEvents as `on${Name}`]?: (event: GrantdConnectionsEvents[Name]) => void }

// @ts-ignore React may not be installed.
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore
      'grantd-connections': DetailedHTMLProps<HTMLAttributes<HTMLElement>, HTMLElement> & GrantdConnectionsAttributes & Listeners
    }
  }
}

// @ts-ignore Vue may not be installed.
declare module 'vue' {
  interface GlobalComponents {
    'grantd-connections': new () => HTMLElement & {
      $props: GrantdConnectionsAttributes & {
        onGrantdChange?: (event: GrantdConnectionsEvents['grantd-change']) => void
        onGrantdExpired?: (event: GrantdConnectionsEvents['grantd-expired']) => void
      }
    }
  }
}
