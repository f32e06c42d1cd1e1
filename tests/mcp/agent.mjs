// An agent whose steps mcp_agents_test.go decides. It uses the MCP clients of others as they are.
//
// Each line of standard input is a step in JSON, and is answered with one line:
//
//   {"do":"open","client":…,"modern":…,"elicits":…,"url":…,"key":…}  {}
//   {"do":"list"}                                                    {"tools":[names]}
//   {"do":"call","name":…,"arguments":…}                             {"text":…,"failed":…}
//
// A link that arrives by URL elicitation is printed first, as {"elicited":url}. A step that throws is
// answered with {"error":…}. agent.py and goagent do the same with the clients for Python and Go.
import process from 'node:process';
import { createInterface } from 'node:readline';

const print = (line) => console.log(JSON.stringify(line));
const identity = { name: 'grantd-test', version: '1' };
const outcome = (result) => ({ text: result.content[0].text, failed: result.isError === true });

// official wraps a client of either official package.
const official = (client) => ({
  list: async () => (await client.listTools()).tools.map((tool) => tool.name),
  call: (name, args) =>
    client.callTool({ name, arguments: args }).then(outcome, (err) => {
      if (!err.elicitations) throw err;
      print({ elicited: err.elicitations[0].url });
      return { text: err.message, failed: true };
    }),
  close: () => client.close(),
});

const clients = {
  async '@modelcontextprotocol/sdk'({ url, headers, elicits }) {
    const { Client } = await import('@modelcontextprotocol/sdk/client/index.js');
    const { StreamableHTTPClientTransport } = await import('@modelcontextprotocol/sdk/client/streamableHttp.js');
    const client = new Client(identity, { capabilities: elicits ? { elicitation: { url: {} } } : {} });
    await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } }));
    return official(client);
  },

  async '@modelcontextprotocol/client'({ url, headers, modern, elicits }) {
    const { Client, StreamableHTTPClientTransport } = await import('@modelcontextprotocol/client');
    const client = new Client(identity, {
      capabilities: elicits ? { elicitation: { url: {} } } : {},
      versionNegotiation: { mode: modern ? { pin: '2026-07-28' } : 'legacy' },
    });
    if (elicits) {
      client.setRequestHandler('elicitation/create', ({ params }) => {
        print({ elicited: params.url });
        return { action: 'accept' };
      });
    }
    await client.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } }));
    return official(client);
  },

  async '@ai-sdk/mcp'({ url, headers, modern }) {
    const { createMCPClient } = await import('@ai-sdk/mcp');
    const client = await createMCPClient({ transport: { type: 'http', url, headers }, protocolVersionDiscovery: modern });
    const tools = {};
    return {
      async list() {
        const listed = await client.tools();
        Object.assign(tools, listed);
        return Object.keys(listed);
      },
      call: async (name, args) => outcome(await tools[name].execute(args, { toolCallId: '1', messages: [] })),
      close: () => client.close(),
    };
  },

  // A modern LangChain client declares URL elicitation by default, and shows the link by pausing a graph.
  async '@langchain/mcp-adapters'({ url, headers, modern, elicits }) {
    const { MCPAdapter, createMCPElicitationResume } = await import('@langchain/mcp-adapters');
    const { Command, MemorySaver, entrypoint } = await import('@langchain/langgraph');
    const mode = modern ? { mode: 'modern', elicitation: elicits } : { mode: 'legacy' };
    const adapter = new MCPAdapter({ servers: { grantd: { url, headers, ...mode } }, prefixToolNameWithServerName: false });
    const tools = {};
    return {
      async list() {
        const listed = await adapter.listTools(['grantd'], { cacheMode: 'refresh' });
        for (const tool of listed) tools[tool.name] = tool;
        return listed.map((tool) => tool.name);
      },
      async call(name, args) {
        const graph = entrypoint({ name: 'agent', checkpointer: new MemorySaver() }, async () => {
          const message = await tools[name].invoke({ type: 'tool_call', id: '1', name, args });
          return { text: message.text, failed: message.status === 'error' };
        });
        const thread = { configurable: { thread_id: '1' } };
        const result = await graph.invoke({}, thread);
        const pending = result.__interrupt__?.[0];
        if (!pending) return result;
        const [[input, question]] = Object.entries(pending.value.requests);
        print({ elicited: question.url });
        return graph.invoke(new Command({ resume: createMCPElicitationResume(pending, { [input]: { action: 'accept' } }) }), thread);
      },
      close: () => adapter.close(),
    };
  },
};

let client;
const steps = {
  async open(step) {
    await client?.close();
    client = await clients[step.client]({ ...step, headers: { Authorization: `Bearer ${step.key}` } });
    return {};
  },
  list: async () => ({ tools: await client.list() }),
  call: (step) => client.call(step.name, step.arguments),
};
for await (const line of createInterface({ input: process.stdin })) {
  const step = JSON.parse(line);
  print(await steps[step.do](step).catch((err) => ({ error: err.stack })));
}
await client?.close();
