source: "Dwolla's former OAuth documents, as kept in public code (2026-12-17)"
exchanged:
  body: |
    {
      "access_token": "{{access_token}}",
      "token_type": "bearer",
      "expires_in": 3600,
      "refresh_token": "{{refresh_token}}",
      "scope": "send|transactions",
      "refresh_expires_in": 5184000,
      "account_id": "cb49b7a8-9c37-4de4-8ff9-fc416d7bda5c"
    }
refreshed:
  body: |
    {
      "access_token": "{{access_token}}",
      "token_type": "bearer",
      "expires_in": 3600,
      "refresh_token": "{{refresh_token}}",
      "scope": "send|transactions",
      "refresh_expires_in": 5184000,
      "account_id": "cb49b7a8-9c37-4de4-8ff9-fc416d7bda5c"
    }
want:
  expires_in: 3600
  refresh_expires_in: 5184000
  scopes: ["send", "transactions"]
  subject: "cb49b7a8-9c37-4de4-8ff9-fc416d7bda5c"
  facts:
    account_id: "cb49b7a8-9c37-4de4-8ff9-fc416d7bda5c"
