source: "github.com/stripe/stripe-java/issues/251 for the tokens, isaacsanders/omniauth-stripe-connect/issues/23 for the code that was used (2026-12-17)"
# Only the answer to a revocation needs these; see TestStripeSaysThatAMerchantHasLeft.
idle: [error_description_field, terminal_errors]
exchanged:
  body: |
    {
      "access_token": "{{access_token}}",
      "livemode": false,
      "refresh_token": "{{refresh_token}}",
      "scope": "read_write",
      "token_type": "bearer",
      "stripe_publishable_key": "pk_test_made_up",
      "stripe_user_id": "acct_1032D82eZvKYlo2C"
    }
refreshed:
  body: |
    {
      "access_token": "{{access_token}}",
      "livemode": false,
      "refresh_token": "{{refresh_token}}",
      "scope": "read_write",
      "token_type": "bearer",
      "stripe_publishable_key": "pk_test_made_up",
      "stripe_user_id": "acct_1032D82eZvKYlo2C"
    }
terminal:
  status: 400
  body: |
    {
      "error": "invalid_grant",
      "error_description": "This authorization code has already been used. All tokens issued with this code have been revoked."
    }
want:
  scopes: ["read_write"]
  subject: "acct_1032D82eZvKYlo2C"
  facts:
    stripe_user_id: "acct_1032D82eZvKYlo2C"
