// A server of the official SDK that speaks only the revision 2026-07-28. server.mjs puts it behind its
// authorization.
import { Readable } from 'node:stream';
import { McpServer, createMcpHandler, requireScopes } from '@modelcontextprotocol/server';
import { z } from 'zod';

const text = (value) => ({ content: [{ type: 'text', text: value }] });

const handler = createMcpHandler(
  () => {
    const server = new McpServer({ name: 'modern', version: '1' }, { instructions: 'Write dates as YYYYMMDD.' });
    // The server refuses a call whose header does not repeat the message.
    const message = z.string().meta({ 'x-mcp-header': 'Message' });
    server.registerTool('echo', { inputSchema: z.object({ message }) }, (args) => text(`Echo: ${args.message}`));
    server.registerTool('fetch', { inputSchema: z.object({ url: z.string() }) }, async ({ url }, { mcpReq }) =>
      text(await (await fetch(url, { signal: mcpReq.signal })).text()),
    );
    server.registerTool('write', { scopeChallenge: requireScopes('files:write') }, () => text('Written'));
    return server;
  },
  { legacy: 'reject' },
);

// serveModern answers a request of Node's HTTP server.
export const serveModern = async (req, res, url) => {
  const left = new AbortController();
  res.on('close', () => left.abort());
  const body = req.method === 'POST' ? req : undefined;
  const request = new Request(url, { method: req.method, headers: req.headers, body, duplex: 'half', signal: left.signal });
  const answer = await handler.fetch(request, { authInfo: req.auth });
  res.writeHead(answer.status, Object.fromEntries(answer.headers));
  Readable.from(answer.body ?? []).on('error', () => res.destroy()).pipe(res);
};
