import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { createRemotingServer } from '../remoting/server.ts';
import type { ClientTls } from '../remoting/types.ts';
import { createServerTls } from './server-tls.ts';
import { readTlsSettings, type TlsSettings } from './settings.ts';
import { createCertificate } from './x509.ts';

/**
 * Creates a directory with a CA, a server and a client certificate signed by it, and an unrelated self-signed
 * certificate.
 */
export function certificateFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'tls-'));
  const authority = createCertificate('Test CA');
  const all = { authority, stranger: createCertificate('stranger') };
  const vouched = { server: createCertificate('server', authority), client: createCertificate('client', authority) };
  for (const [name, { keyPem, certPem }] of Object.entries({ ...all, ...vouched })) {
    writeFileSync(join(folder, `${name}.key`), keyPem);
    writeFileSync(join(folder, `${name}.pem`), certPem);
  }
  return folder;
}

/** Builds settings from the given properties only, ignoring any TLS configuration file on the host. */
export function tlsSettings(properties: Readonly<Record<string, string>>, release: Release = 'new'): TlsSettings {
  return readTlsSettings(new Map(Object.entries({ 'tls.config.file': '/none', ...properties })), release);
}

/** Starts a server that responds to request code 1, and returns its address. */
export async function startTlsServer(t: TestContext, settings: TlsSettings): Promise<string> {
  const basis = { release: settings.release, log: silentLog, bindAddress: '127.0.0.1', port: 0 };
  const server = createRemotingServer({ ...basis, tls: createServerTls(settings, silentLog) });
  server.handle(1, () => ({ code: 0 }));
  await server.start();
  t.after(() => server.stop());
  return `127.0.0.1:${server.port}`;
}

export async function probeTlsServer(address: string, tls: ClientTls | null): Promise<'answer' | 'closed'> {
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook, tls });
  try {
    const { code } = await client.invoke(address, { code: 1 }, 10_000);
    return code === 0 ? 'answer' : 'closed';
  } catch {
    return 'closed';
  } finally {
    await client.close();
  }
}
