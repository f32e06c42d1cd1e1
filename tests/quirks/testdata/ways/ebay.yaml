name: eBay
anchors:
  - &source general knowledge (2027-01-02)
  - &public public code, several repositories agree (2027-01-03)
  - &tokens
    body: '{"access_token":"{{access_token}}","token_type":"bearer","expires_in":7200,"refresh_token":"{{refresh_token}}"}'

ways:
  - id: consent
    title: Your app
    entry: ebay
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}", scopes: ["https://api.ebay.com/oauth/api_scope/sell.inventory"], redirect_uri_name: Acme-Shop-abcde}
    connect: consent
    account:
      credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 7200}
    want: {identity: known}
    authorize:
      source: *source
      url: https://auth.ebay.com/oauth2/authorize
      client: id
      params: {response_type: code, redirect_uri: Acme-Shop-abcde}
    exchange:
      source: *source
      url: https://api.ebay.com/identity/v1/oauth2/token
      client: basic
      params: {grant_type: authorization_code, code: "{{code}}", redirect_uri: Acme-Shop-abcde}
      answer: *tokens
    refresh:
      source: *source
      url: https://api.ebay.com/identity/v1/oauth2/token
      client: basic
      params: {grant_type: refresh_token, refresh_token: "{{refresh_token}}"}
      answer: *tokens
    api:
      rest:
        source: *source
        url: https://api.ebay.com/sell/inventory/v1/inventory_item
        headers: {Authorization: "Bearer {{access_token}}"}
    resources:
      introspection:
        source: *public
        method: POST
        body: form
        url: https://api.ebay.com/identity/v1/oauth2/token/introspect
        client: basic
        params: {token: "*"}
        answer: {body: '{"active":true,"sub":"seller-1","username":"acme"}'}
    revoke:
      source: *public
      url: https://api.ebay.com/identity/v1/oauth2/token/revoke
      client: basic
      params: {token: "{{token}}"}
      ends: token
