// @modelcontextprotocol/server-everything, the reference server of the Model Context
// Protocol, behind the authorization of the protocol's official SDK. Its own HTTP server
// has none.
//
// With REVISION=2026-07-28, it is the server in modern.mjs instead.
//
// It accepts only access tokens that ISSUER issued for RESOURCE and that have not expired.
// Sessions and their events are in memory, so that a client can resume a stream. Like the
// servers in ../support/servers it prints "listening ADDR" and ends when its standard input does.
import { randomUUID } from 'node:crypto';
import process from 'node:process';
import { InMemoryEventStore } from '@modelcontextprotocol/sdk/examples/shared/inMemoryEventStore.js';
import { InvalidTokenError } from '@modelcontextprotocol/sdk/server/auth/errors.js';
import { requireBearerAuth } from '@modelcontextprotocol/sdk/server/auth/middleware/bearerAuth.js';
import { getOAuthProtectedResourceMetadataUrl, mcpAuthMetadataRouter } from '@modelcontextprotocol/sdk/server/auth/router.js';
import { StreamableHTTPServerTransport } from '@modelcontextprotocol/sdk/server/streamableHttp.js';
import { createServer } from '@modelcontextprotocol/server-everything/dist/server/index.js';
import express from 'express';
import { createRemoteJWKSet, jwtVerify } from 'jose';

const resource = new URL(process.env.RESOURCE);
const issuer = process.env.ISSUER;
const oauthMetadata = await (await fetch(`${issuer}/.well-known/openid-configuration`)).json();
const keys = createRemoteJWKSet(new URL(oauthMetadata.jwks_uri));

const verifyAccessToken = async (token) => {
  try {
    const { payload } = await jwtVerify(token, keys, { issuer, audience: resource.href });
    return { token, clientId: payload.client_id, scopes: payload.scope.split(' '), expiresAt: payload.exp, resource };
  } catch (err) {
    throw new InvalidTokenError(err.message);
  }
};

const sessions = new Map();

const open = async () => {
  const { server, cleanup } = createServer();
  const transport = new StreamableHTTPServerTransport({
    sessionIdGenerator: randomUUID,
    eventStore: new InMemoryEventStore(),
    onsessioninitialized: (id) => sessions.set(id, transport),
  });
  server.server.onclose = () => {
    sessions.delete(transport.sessionId);
    cleanup(transport.sessionId);
  };
  await server.connect(transport);
  return transport;
};

const modern = process.env.REVISION === '2026-07-28' && (await import('./modern.mjs'));

const app = express();
app.enable('strict routing'); // a slash at the end makes another path
app.use(mcpAuthMetadataRouter({ oauthMetadata, resourceServerUrl: resource, scopesSupported: ['files:read'] }));
app.all(
  resource.pathname,
  requireBearerAuth({ verifier: { verifyAccessToken }, requiredScopes: ['files:read'], resourceMetadataUrl: getOAuthProtectedResourceMetadataUrl(resource) }),
  async (req, res) => {
    if (modern) return modern.serveModern(req, res, resource);
    const id = req.get('mcp-session-id');
    const transport = id ? sessions.get(id) : await open();
    if (transport) await transport.handleRequest(req, res);
    else res.status(404).json({ jsonrpc: '2.0', id: null, error: { code: -32001, message: 'Session not found' } });
  },
);

const server = app.listen(0, '127.0.0.1', () => console.log(`listening 127.0.0.1:${server.address().port}`));
server.keepAliveTimeout = 0; // or it may close a connection just when a request is sent on it

process.stdin.on('end', () => process.exit(0)).resume();
