source: "public code for the callback, developers.kommo.com for the refresh; the tokens are general knowledge (2027-01-03)"
callback:
  referer: "acme.kommo.com"
refresh_needs:
  redirect_uri: "http://127.0.0.1/callback"
exchanged:
  body: '{"access_token":"{{access_token}}","token_type":"Bearer","expires_in":3600,"refresh_token":"{{refresh_token}}"}'
refreshed:
  body: '{"access_token":"{{access_token}}","token_type":"Bearer","expires_in":3600,"refresh_token":"{{refresh_token}}"}'
want:
  expires_in: 3600
  token_host: "acme.kommo.com"
