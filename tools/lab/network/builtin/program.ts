import { parseArgs } from 'node:util';
import { createLinkApiServer } from './api.ts';

/**
 * Runs the link server as a separate process. It accepts two of Toxiproxy's options: `--host 127.0.0.1 --port 8474`.
 */
const { values } = parseArgs({ options: { host: { type: 'string' }, port: { type: 'string' } } });
createLinkApiServer().listen({ host: values.host ?? '127.0.0.1', port: Number(values.port ?? 8474) });
