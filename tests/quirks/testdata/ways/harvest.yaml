name: Harvest
anchors:
  - &vendor Harvest's guide to authentication, as copied in public code (2027-01-02)

ways:
  - id: consent
    title: Consent
    entry: harvest
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}"}
    connect: consent
    account: {credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 1209600}, facts: {harvest_account: "99"}}
    want: {identity: known, holder: {id: "7", name: Ada King, email: "ada@acme.example"}, organisations: [{id: "99", name: Acme}]}
    authorize:
      source: *vendor
      url: https://id.getharvest.com/oauth2/authorize
      client: id
      params: {response_type: code, redirect_uri: "{{redirect_uri}}"}
    exchange:
      source: *vendor
      url: https://id.getharvest.com/api/v2/oauth2/token
      client: post
      params: {grant_type: authorization_code, code: "{{code}}", redirect_uri: "{{redirect_uri}}"}
      answer: {body: '{"access_token":"{{access_token}}","token_type":"Bearer","refresh_token":"{{refresh_token}}","expires_in":1209600}'}
    refresh:
      source: *vendor
      url: https://id.getharvest.com/api/v2/oauth2/token
      client: post
      params: {grant_type: refresh_token, refresh_token: "{{refresh_token}}"}
      answer: {body: '{"access_token":"{{access_token}}","token_type":"Bearer","refresh_token":"{{refresh_token}}","expires_in":1209600}'}
    api:
      me:
        source: help.getharvest.com/api-v2/introduction/overview/general (2027-01-02)
        url: https://api.harvestapp.com/v2/users/me
        call: /users/me
        headers: {Authorization: "Bearer {{access_token}}", Harvest-Account-Id: "99", User-Agent: "*"}
    resources:
      accounts:
        source: *vendor
        url: https://id.getharvest.com/api/v2/accounts
        headers: {Authorization: "Bearer {{access_token}}"}
        answer: {body: '{"user":{"id":7,"first_name":"Ada","last_name":"King","email":"ada@acme.example"},"accounts":[{"id":99,"name":"Acme","product":"harvest"},{"id":11,"name":"Acme","product":"forecast"}]}'}
    no_revocation:
      source: *vendor
      why: No source names an endpoint.
