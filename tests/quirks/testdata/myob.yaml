source: "apisupport.myob.com articles/12861196770447 and developer.myob.com authentication (2026-12-17)"
callback:
  businessId: "5d4b1ce0-bb9f-4f4c-9578-2b168b7295db"
  businessName: "Acme Books"
exchanged:
  body: |
    {
      "access_token": "{{access_token}}",
      "token_type": "bearer",
      "expires_in": "1200",
      "refresh_token": "{{refresh_token}}",
      "scope": "sme-company-file sme-sales"
    }
refreshed:
  body: |
    {
      "access_token": "{{access_token}}",
      "token_type": "bearer",
      "expires_in": "1200",
      "refresh_token": "{{refresh_token}}",
      "scope": "sme-company-file sme-sales"
    }
want:
  expires_in: 1200
  scopes: ["sme-company-file", "sme-sales"]
  subject: "5d4b1ce0-bb9f-4f4c-9578-2b168b7295db"
  refresh:
    expires_in: 1200
    scopes: ["sme-company-file", "sme-sales"]
  callback_facts:
    business_id: "5d4b1ce0-bb9f-4f4c-9578-2b168b7295db"
    business_name: "Acme Books"
