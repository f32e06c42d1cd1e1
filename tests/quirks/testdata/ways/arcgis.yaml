name: ArcGIS Online
anchors:
  - &vendor developers.arcgis.com/rest/users-groups-and-items/token (2027-01-03)
  - &public public code, several repositories agree (2027-01-03)
  - &tokens # A refresh token of two hours is due for its exchange at once.
    body: '{"access_token":"{{access_token}}","expires_in":1800,"refresh_token":"{{refresh_token}}","refresh_token_expires_in":7199}'

ways:
  - id: consent
    title: Consent
    entry: arcgis
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}"}
    connect: consent
    account:
      credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 1800}
    authorize:
      source: *public
      url: https://www.arcgis.com/sharing/rest/oauth2/authorize
      client: id
      params: {response_type: code, redirect_uri: "{{redirect_uri}}"}
    exchange:
      source: *vendor
      url: https://www.arcgis.com/sharing/rest/oauth2/token
      client: post
      params: {grant_type: authorization_code, code: "{{code}}", redirect_uri: "{{redirect_uri}}"}
      answer: *tokens
    refresh:
      source: *vendor
      url: https://www.arcgis.com/sharing/rest/oauth2/token
      client: post
      params: {grant_type: exchange_refresh_token, refresh_token: "{{refresh_token}}", redirect_uri: "{{redirect_uri}}"}
      rotates: true
      answer: *tokens
    api:
      self:
        source: *public
        url: https://www.arcgis.com/sharing/rest/community/self
        call: /community/self
        params: {token: "{{access_token}}"}
    no_revocation: {source: *public, why: The entry has no revocation endpoint.}
