import { errorText, SwitchlabError } from '../base/errors.ts';
import { contentType } from './families.ts';

/** A running Prometheus endpoint. */
export interface Exporter {
  /** `host:port` where it listens. */
  readonly address: string;
  stop(): Promise<void>;
}

/**
 * Serves the metrics over HTTP, on every path, as the exporter in RocketMQ does. Rejects with PORT_IN_USE, and with ADDRESS_ILLEGAL
 * for a host that is none of this machine's.
 * @param text the page, made when somebody asks
 * @param host blank: every address
 */
export async function startExporter(text: () => string, host: string, port: number): Promise<Exporter> {
  // Loaded here, so that servers without an exporter start sooner.
  const server = process.getBuiltinModule('node:http').createServer((_, response) => {
    try {
      response.setHeader('Content-Type', contentType).end(text());
    } catch (thrown) {
      response.writeHead(500).end(errorText(thrown));
    }
  });
  const bound = host.trim() === '' ? '0.0.0.0' : host;
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause: NodeJS.ErrnoException) => reject(refusal(cause, bound, port)));
    server.listen(port, bound, resolve);
  });
  const listening = server.address() as { readonly port: number };
  return {
    address: `${bound}:${listening.port}`,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function refusal(cause: NodeJS.ErrnoException, host: string, port: number): SwitchlabError {
  const isTaken = cause.code === 'EADDRINUSE';
  const text = isTaken
    ? `Metrics port ${host}:${port} is in use: each process needs its own metricsPromExporterPort.`
    : `Metrics cannot be served on ${host}:${port}: ${errorText(cause)}.`;
  return new SwitchlabError(isTaken ? 'PORT_IN_USE' : 'ADDRESS_ILLEGAL', text, { cause });
}
