// The HTTP API of Toxiproxy 2.12. The built-in server differs from Toxiproxy as follows:
// - It has only the toxics latency, bandwidth, slicer, slow_close and timeout, and no metrics or configuration file.
// - A proxy without `listen` listens on 127.0.0.1, not on all addresses.
// - `slicer` picks each size at random instead of halving a chunk, and rounds `delay` up to whole milliseconds.
// - `toxicity` is decided once per connection. Toxiproxy decides again when other toxics change.
// - Adding a toxic returns at once even if the receiver is not reading. Toxiproxy waits until it reads.
// - Removing `bandwidth` with `rate: 0` returns at once after the receiver has closed. Toxiproxy takes 5 seconds.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { ProxyRegistry, proxyJson } from './proxies.ts';
import { LinkApiError } from './refusal.ts';

/** The Toxiproxy API version that this server implements. The suffix identifies the implementation. */
const version = '2.12.0+switchlab';

interface Answer {
  readonly status: number;
  readonly body?: unknown;
}

type Handler = (proxies: ProxyRegistry, names: readonly string[], body: string) => Answer | Promise<Answer>;

const ok = (body: unknown): Answer => ({ status: 200, body });
const done: Answer = { status: 204 };

/**
 * The request handlers, by path and method. `*` in a path matches the name of a proxy or toxic. Source: `api.go` of
 * Toxiproxy 2.12.
 */
const routes: Readonly<Record<string, Readonly<Record<string, Handler>>>> = {
  '/version': { GET: () => ok({ version }) },
  '/reset': { POST: async (proxies) => (await proxies.reset(), done) },
  '/proxies': {
    GET: (proxies) => ok(Object.fromEntries(proxies.all.map((proxy) => [proxy.name, proxyJson(proxy)]))),
    POST: async (proxies, _, body) => ({ status: 201, body: proxyJson(await proxies.create(body)) }),
  },
  '/populate': {
    POST: async (proxies, _, body) => ({
      status: 201,
      body: { proxies: (await proxies.populate(body)).map(proxyJson) },
    }),
  },
  '/proxies/*': {
    GET: (proxies, [proxy]) => ok(proxyJson(proxies.named(proxy!))),
    POST: async (proxies, [proxy], body) => ok(proxyJson(await proxies.update(proxy!, body))),
    PATCH: async (proxies, [proxy], body) => ok(proxyJson(await proxies.update(proxy!, body))),
    DELETE: (proxies, [proxy]) => (proxies.remove(proxy!), done),
  },
  '/proxies/*/toxics': {
    GET: (proxies, [proxy]) => ok(proxies.named(proxy!).toxics),
    POST: (proxies, [proxy], body) => ok(proxies.addToxic(proxy!, body)),
  },
  '/proxies/*/toxics/*': {
    GET: (proxies, [proxy, toxic]) => ok(proxies.toxic(proxy!, toxic!)),
    POST: (proxies, [proxy, toxic], body) => ok(proxies.changeToxic(proxy!, toxic!, body)),
    PATCH: (proxies, [proxy, toxic], body) => ok(proxies.changeToxic(proxy!, toxic!, body)),
    DELETE: (proxies, [proxy, toxic]) => (proxies.removeToxic(proxy!, toxic!), done),
  },
};

export function createLinkApiServer(): Server {
  const proxies = new ProxyRegistry();
  let turn: Promise<unknown> = Promise.resolve();
  return createServer((request, response) => {
    void text(request).then(
      (body) => {
        // Requests are serialized, so that each one sees the complete effect of the previous one.
        turn = turn.then(async () => send(response, await answerTo(request, body, proxies)));
      },
      () => response.destroy(), // the client disconnected before the end of the request
    );
  });
}

async function answerTo(request: IncomingMessage, body: string, proxies: ProxyRegistry): Promise<Answer> {
  // Reject browsers, because any web page could otherwise send requests to this port.
  if (request.headers['user-agent']?.startsWith('Mozilla/')) return { status: 403 };
  try {
    const { path, names } = pathOf(request.url!);
    const methods = routes[path];
    if (methods === undefined) return { status: 404 };
    return (await methods[request.method!]?.(proxies, names, body)) ?? { status: 405 };
  } catch (thrown) {
    const status = thrown instanceof LinkApiError ? thrown.status : 500;
    return { status, body: { error: errorText(thrown), status } };
  }
}

/** Splits a URL into its key in `routes` and the proxy and toxic names that the `*` placeholders match. */
function pathOf(url: string): { path: string; names: string[] } {
  const names: string[] = [];
  const path = url.replace(/(?<=\/(?:proxies|toxics)\/)[^/]+/g, (name) => {
    names.push(decodeURIComponent(name));
    return '*';
  });
  return { path, names };
}

function send(response: ServerResponse, { status, body }: Answer): void {
  response.writeHead(status, body === undefined ? {} : { 'Content-Type': 'application/json' });
  response.end(body === undefined ? undefined : JSON.stringify(body));
}
