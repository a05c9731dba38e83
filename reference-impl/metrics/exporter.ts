import { errorText, SwitchlabError } from '../base/errors.ts';
import { prometheusContentType } from './families.ts';

export interface Exporter {
  /** The `host:port` that the endpoint listens on. */
  readonly address: string;
  stop(): Promise<void>;
}

/**
 * Serves metrics over HTTP on every path, like Apache RocketMQ's exporter. Rejects with PORT_IN_USE, or with
 * ADDRESS_ILLEGAL if `host` is not a local address.
 * @param text renders the metrics for each scrape
 */
export async function startExporter(text: () => string, host: string, port: number): Promise<Exporter> {
  // `node:http` is loaded lazily so that servers without an exporter start faster.
  const server = process.getBuiltinModule('node:http').createServer((_, response) => {
    try {
      response.setHeader('Content-Type', prometheusContentType).end(text());
    } catch (thrown) {
      response.writeHead(500).end(errorText(thrown));
    }
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause: NodeJS.ErrnoException) => reject(listenError(cause, host, port)));
    server.listen(port, host, resolve);
  });
  const listening = server.address() as { readonly port: number };
  return {
    address: `${host}:${listening.port}`,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function listenError(cause: NodeJS.ErrnoException, host: string, port: number): SwitchlabError {
  const isTaken = cause.code === 'EADDRINUSE';
  const text = isTaken
    ? `Metrics port ${host}:${port} is in use: each process needs its own metricsPromExporterPort.`
    : `Metrics cannot be served on ${host}:${port}: ${errorText(cause)}.`;
  return new SwitchlabError(isTaken ? 'PORT_IN_USE' : 'ADDRESS_ILLEGAL', text, { cause });
}
