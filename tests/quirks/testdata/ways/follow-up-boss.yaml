name: Follow Up Boss
anchors:
  - &public public code, several repositories agree (2027-01-03)
  - &tokens
    body: '{"access_token":"{{access_token}}","token_type":"Bearer","expires_in":3600,"refresh_token":"{{refresh_token}}"}'

ways:
  - id: consent
    title: Consent
    entry: follow-up-boss
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}"}
    connect: consent
    account:
      credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 3600}
    authorize:
      source: *public
      url: https://app.followupboss.com/oauth/authorize
      client: id
      params: {response_type: auth_code, redirect_uri: "{{redirect_uri}}"}
    exchange:
      source: *public
      url: https://app.followupboss.com/oauth/token
      client: basic
      params: {grant_type: authorization_code, code: "{{code}}", redirect_uri: "{{redirect_uri}}", state: "*"}
      answer: *tokens
    refresh:
      source: *public
      url: https://app.followupboss.com/oauth/token
      client: basic
      params: {grant_type: refresh_token, refresh_token: "{{refresh_token}}"}
      answer: *tokens
    api:
      people:
        source: *public
        url: https://api.followupboss.com/v1/people
        call: /people
        headers: {Authorization: "Bearer {{access_token}}"}
    no_revocation: {source: *public, why: The entry has no revocation endpoint.}
