name: Basecamp
anchors:
  - &vendor basecamp/api sections/authentication.md, and basecamp/basecamp-sdk (2027-01-02)

ways:
  - id: consent
    title: Consent
    entry: basecamp
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}"}
    connect: consent
    account: {credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 1209600}}
    want: {identity: known, holder: {id: "7", name: Ada King, email: "ada@acme.example"}, organisations: [{id: "99", name: Acme}]}
    authorize:
      source: *vendor
      url: https://launchpad.37signals.com/authorization/new
      client: id
      params: {redirect_uri: "{{redirect_uri}}", type: web_server}
    exchange:
      source: *vendor
      url: https://launchpad.37signals.com/authorization/token
      client: post
      params: {code: "{{code}}", redirect_uri: "{{redirect_uri}}", type: web_server}
      answer: {body: '{"access_token":"{{access_token}}","token_type":"Bearer","refresh_token":"{{refresh_token}}","expires_in":1209600}'}
    refresh:
      source: *vendor
      url: https://launchpad.37signals.com/authorization/token
      client: post
      params: {refresh_token: "{{refresh_token}}", type: refresh}
      answer: {body: '{"access_token":"{{access_token}}","token_type":"Bearer","expires_in":1209600}'}
    api:
      projects:
        source: *vendor
        url: https://3.basecampapi.com/99/projects.json
        call: /99/projects.json
        headers: {Authorization: "Bearer {{access_token}}"}
    resources:
      authorization:
        source: *vendor
        url: https://launchpad.37signals.com/authorization.json
        headers: {Authorization: "Bearer {{access_token}}"}
        answer: {body: '{"identity":{"id":7,"first_name":"Ada","last_name":"King","email_address":"ada@acme.example"},"accounts":[{"product":"bcx","id":11,"name":"Old"},{"product":"bc3","id":99,"name":"Acme"}]}'}
    no_revocation:
      source: *vendor
      why: No source names an endpoint.
    dead:
      source: github.com/basecamp/bc-api/issues/98, the status and the code (2027-01-02)
      status: 400
      body: '{"error":"authorization_expired"}'
