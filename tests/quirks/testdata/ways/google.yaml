name: Google
anchors:
  - &general general knowledge (2026-12-31)
  - &library googleapis/google-auth-library-python oauth2/service_account.py (2026-12-31)
  - &gam github.com/GAM-team/GAM src/gam/gamlib/glapi.py; the status from general knowledge (2026-12-31)
  - &package npm googleapis 178.0.0 (2027-01-02)
  - &bearer
    source: *general
    headers: {Authorization: "Bearer {{access_token}}"}
    refusal: {status: 401, body: '{"error":{"code":401,"message":"Request had invalid authentication credentials.","status":"UNAUTHENTICATED"}}'}
  - &calendar {<<: *bearer, url: "https://www.googleapis.com/calendar/v3/users/me/calendarList", call: /calendar/v3/users/me/calendarList}
  - &hosts
    calendar: *calendar
    admin: {<<: *bearer, url: "https://admin.googleapis.com/admin/directory/v1/users"}
    analyticsadmin: {<<: *bearer, url: "https://analyticsadmin.googleapis.com/v1beta/accounts"}
    analyticsdata: {<<: *bearer, url: "https://analyticsdata.googleapis.com/v1beta/properties/1/metadata"}
    bigquery: {<<: *bearer, url: "https://bigquery.googleapis.com/bigquery/v2/projects"}
    chat: {<<: *bearer, url: "https://chat.googleapis.com/v1/spaces"}
    classroom: {<<: *bearer, url: "https://classroom.googleapis.com/v1/courses"}
    docs: {<<: *bearer, url: "https://docs.googleapis.com/v1/documents/1"}
    driveactivity: {<<: *bearer, url: "https://driveactivity.googleapis.com/v2/activity:query", method: POST}
    forms: {<<: *bearer, url: "https://forms.googleapis.com/v1/forms/1"}
    gmail: {<<: *bearer, url: "https://gmail.googleapis.com/gmail/v1/users/me/messages"}
    googleads: {<<: *bearer, url: "https://googleads.googleapis.com/v22/customers:listAccessibleCustomers"}
    health: {<<: *bearer, url: "https://health.googleapis.com/v4/users/me/profile"}
    meet: {<<: *bearer, url: "https://meet.googleapis.com/v2/conferenceRecords"}
    people: {<<: *bearer, url: "https://people.googleapis.com/v1/people/me"}
    searchconsole: {<<: *bearer, url: "https://searchconsole.googleapis.com/webmasters/v3/sites"}
    sheets: {<<: *bearer, url: "https://sheets.googleapis.com/v4/spreadsheets/1"}
    slides: {<<: *bearer, url: "https://slides.googleapis.com/v1/presentations/1"}
    storage: {<<: *bearer, url: "https://storage.googleapis.com/storage/v1/b"}
    tasks: {<<: *bearer, url: "https://tasks.googleapis.com/tasks/v1/users/@me/lists"}
    youtube: {<<: *bearer, url: "https://youtube.googleapis.com/youtube/v3/channels"}
    youtubeanalytics: {<<: *bearer, url: "https://youtubeanalytics.googleapis.com/v2/reports"}
    cloudidentity: {<<: *bearer, source: *package, url: "https://cloudidentity.googleapis.com/v1/groups"}
    script: {<<: *bearer, source: *package, url: "https://script.googleapis.com/v1/processes"}
    tagmanager: {<<: *bearer, source: *package, url: "https://tagmanager.googleapis.com/tagmanager/v2/accounts"}
    workspaceevents: {<<: *bearer, source: *package, url: "https://workspaceevents.googleapis.com/v1/subscriptions"}
  - &key_file >-
    {"type":"service_account","project_id":"example","private_key_id":"0123456789abcdef0123456789abcdef01234567",
    "private_key":"{{private_key|json}}","client_email":"reports@example.iam.gserviceaccount.com","client_id":"100000000000000000001",
    "auth_uri":"https://accounts.google.com/o/oauth2/auth","token_uri":"https://accounts.google.com/o/oauth2/token","universe_domain":"googleapis.com"}
  - &wrong_key
    source: public code, one comparison with the live token endpoint (2026-12-31)
    status: 400
    body: '{"error":"invalid_grant","error_description":"Invalid JWT Signature."}'
  - &delegation {jwt: {claims: {sub: ada@acme.example}}}
  - &api_key
    source: *general
    headers: {X-Goog-Api-Key: "{{api_key}}"}
  - &bad_key
    source: *general
    status: 400
    body: '{"error":{"code":400,"message":"API key not valid. Please pass a valid API key.","status":"INVALID_ARGUMENT","details":[{"reason":"API_KEY_INVALID"}]}}'

ways:
  - id: consent
    title: Consent
    vars: {scope: "https://www.googleapis.com/auth/calendar.readonly"}
    entry: google
    operator: {client_id: "{{client_id}}", client_secret: "{{client_secret}}", scopes: [openid, "{{scope}}"]}
    connect: consent
    account:
      credentials: {type: oauth2, access_token: "{{access_token}}", refresh_token: "{{refresh_token}}", expires_in: 3599}
    want: {identity: known}
    id_token: {iss: "https://accounts.google.com", sub: "1001"}
    authorize:
      source: *general
      url: https://accounts.google.com/o/oauth2/v2/auth
      client: id
      params: {response_type: code, redirect_uri: "{{redirect_uri}}", access_type: offline, prompt: consent}
      scope: {exactly: [openid, "{{scope}}"]}
    exchange:
      source: *general
      url: https://oauth2.googleapis.com/token
      client: [basic, post]
      params: {grant_type: authorization_code, code: "{{code}}", redirect_uri: "{{redirect_uri}}"}
      answer: {body: '{"access_token":"{{access_token}}","expires_in":3599,"refresh_token":"{{refresh_token}}","scope":"openid {{scope}}","token_type":"Bearer","id_token":"{{id_token}}"}'}
    refresh:
      source: *general
      url: https://oauth2.googleapis.com/token
      client: [basic, post]
      params: {grant_type: refresh_token, refresh_token: "{{refresh_token}}"}
      answer: {body: '{"access_token":"{{access_token}}","expires_in":3599,"scope":"openid {{scope}}","token_type":"Bearer"}'}
    api: {calendar: *calendar}
    resources:
      userinfo: {<<: *bearer, url: "https://openidconnect.googleapis.com/v1/userinfo", answer: {body: '{"sub":"1001"}'}}
    revoke:
      source: *general
      url: https://oauth2.googleapis.com/revoke
      params: {token: "{{token}}"}
      refusal: {status: 400, body: '{"error":"invalid_token","error_description":"Token expired or revoked"}'}
      ends: grant
    dead: {source: *gam, status: 400, body: '{"error":"invalid_grant","error_description":"Token has been expired or revoked."}'}
    wrong_secret: {source: *general, status: 401, body: '{"error":"invalid_client","error_description":"Unauthorized"}'}

  - id: own-app
    title: Consent, with the customer's internal app
    like: consent
    own: true
    api: *hosts
    dead: null
    wrong_secret: null

  - id: device
    title: Device flow
    like: consent
    note: The OAuth client must have the type "TVs and Limited Input devices". Google allows only a few scopes, such as `drive.file`.
    vars: {scope: "https://www.googleapis.com/auth/drive.file"}
    connect: device
    authorize: null
    device:
      source: *general
      url: https://oauth2.googleapis.com/device/code
      params: {client_id: "{{client_id}}"}
      scope: {required: true}
      # Google's interval is 5 seconds, for which the test would wait.
      answer: {body: '{"device_code":"{{device_code}}","user_code":"GQVQ-JKEC","verification_url":"https://www.google.com/device","expires_in":1800,"interval":1}'}
      pending: {status: 428, body: '{"error":"authorization_pending","error_description":"Precondition Required"}'}
    exchange:
      params: {grant_type: "urn:ietf:params:oauth:grant-type:device_code", device_code: "{{device_code}}", code: null, redirect_uri: null}
    api:
      calendar: null
      drive: {<<: *bearer, url: "https://www.googleapis.com/drive/v3/files", call: /drive/v3/files}

  - id: service-account
    title: Your service account
    vars: {client_id: reports@example.iam.gserviceaccount.com, scope: "https://www.googleapis.com/auth/calendar.readonly"}
    entry: google
    operator: {client_id: "{{client_id}}", client_key: *key_file}
    connect: machine
    account: {credentials: {type: jwt_bearer, scopes: ["{{scope}}"]}}
    token:
      source: *library
      url: https://oauth2.googleapis.com/token
      client: none
      params: {grant_type: "urn:ietf:params:oauth:grant-type:jwt-bearer"}
      refuses: [client_secret, client_assertion]
      jwt:
        in: assertion
        claims: {iss: "{{client_id}}", aud: "https://oauth2.googleapis.com/token", scope: "{{scope}}", iat: "*"}
        max_lifetime: 3600
      answer: {body: '{"access_token":"{{access_token}}","expires_in":3599,"token_type":"Bearer"}'}
    api: {calendar: *calendar}
    no_revocation: {source: *general, why: "The tokens expire within an hour. To withdraw access, delete the key or the delegation."}
    dead:
      <<: *wrong_key
      body: '{"error":"invalid_grant","error_description":"Invalid grant: account not found"}'
      ambiguous: The service account is the operator's, and a mistyped address gets the same answer.
    wrong_secret: *wrong_key

  - id: delegation
    title: Your service account, with domain-wide delegation
    like: service-account
    note: The customer's administrator enters the service account's numeric id and the scopes. Check yourself that the subject belongs to that customer.
    account: {credentials: {subject: ada@acme.example}}
    token: *delegation
    dead:
      source: *gam
      body: '{"error":"invalid_grant","error_description":"Invalid email or User ID"}'
      ambiguous: A wrong key gets the same error code, so grantd first compares the account with others.

  - id: key-file
    title: The customer's service account
    like: service-account
    entry: google-service-account
    operator: {client_id: null, client_key: null, scopes: ["{{scope}}"]}
    connect: form
    enters: {client_key: *key_file}
    account: {credentials: {type: values_exchange, scopes: null, values: {client_key: *key_file}}}
    dead: {<<: *wrong_key, ambiguous: null}
    wrong_secret: null

  - id: key-file-delegation
    title: The customer's service account, with domain-wide delegation
    like: key-file
    enters: {subject: ada@acme.example}
    account: {credentials: {values: {subject: ada@acme.example}}}
    token: *delegation
    api: *hosts
    dead:
      source: github.com/googleapis/google-auth-library-ruby/issues/210 (2026-12-31)
      status: 401
      body: '{"error":"unauthorized_client","error_description":"Client is unauthorized to retrieve access tokens using this method, or client not authorized for any of the scopes requested."}'

  - id: api-key
    title: API key
    note: grantd saves the key unchecked, because it can be restricted to any one API.
    entry: google-key
    connect: form
    enters: {api_key: "{{api_key}}"}
    account: {credentials: {type: values, values: {api_key: "{{api_key}}"}}}
    api:
      www: {<<: *api_key, url: "https://www.googleapis.com/books/v1/volumes", call: /books/v1/volumes}
      places: {<<: *api_key, url: "https://places.googleapis.com/v1/places/1"}
      routes: {<<: *api_key, url: "https://routes.googleapis.com/directions/v2:computeRoutes", method: POST}
      sheets: {<<: *api_key, url: "https://sheets.googleapis.com/v4/spreadsheets/1"}
      translation: {<<: *api_key, url: "https://translation.googleapis.com/language/translate/v2/languages"}
      vision: {<<: *api_key, url: "https://vision.googleapis.com/v1/images:annotate", method: POST}
      eu-vision: {<<: *api_key, url: "https://eu-vision.googleapis.com/v1/images:annotate", method: POST}
      us-vision: {<<: *api_key, url: "https://us-vision.googleapis.com/v1/images:annotate", method: POST}
      youtube: {<<: *api_key, url: "https://youtube.googleapis.com/youtube/v3/videos"}
    no_revocation: &delete_key {source: *general, why: The customer deletes the key in Google's console.}
    dead: *bad_key

  - id: gemini-key
    title: API key for Gemini
    entry: google-gemini-key
    connect: form
    enters: {api_key: "{{api_key}}"}
    account: {credentials: {type: values, values: {api_key: "{{api_key}}"}}}
    api:
      files: {<<: *api_key, url: "https://generativelanguage.googleapis.com/v1beta/files", call: /v1beta/files}
    resources:
      models: {<<: *api_key, url: "https://generativelanguage.googleapis.com/v1/models", answer: {body: '{"models":[]}'}}
    no_revocation: *delete_key
    dead: *bad_key

  - id: self-signed
    title: A service account's self-signed JWT
    source: *library
    not_supported: Use the service account's access tokens, which the same APIs accept.

  - id: id-token
    title: A service account's ID token, for Cloud Run and IAP
    source: *library
    not_supported: No entry requests ID tokens. Fetch them with Google's library.

  - id: keyless
    title: Impersonation of a service account, and workload identity federation
    source: googleapis/google-auth-library-python auth/impersonated_credentials.py and oauth2/sts.py (2026-12-31)
    not_supported: grantd cannot use one account's token to fetch another's. Ask the customer to grant the roles to your service account directly, or for a key file.

  - id: other-keys
    title: P12 keys, HMAC keys of Cloud Storage, and app passwords
    source: *general
    not_supported: Use a key file in JSON, or consent. App passwords work only with mail protocols.
