import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { reservePort } from '../machine/ports.ts';

const client = path.join(import.meta.dirname, 'api-client.ts');

test('requests to a loopback server bypass HTTP_PROXY', async () => {
  const server = createServer((_, response) => response.end('here')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const script = `const { linkServerClient } = await import(${JSON.stringify(client)}); console.log(await linkServerClient('${url}').getVersion());`;
  // Nothing listens at the address of the proxy.
  const env = {
    NODE_USE_ENV_PROXY: '1',
    HTTP_PROXY: `http://127.0.0.1:${await reservePort()}`,
    NO_PROXY: 'example.com',
  };
  const args = ['--disable-warning=ExperimentalWarning', '--input-type=module', '--eval', script];
  const { stdout } = await execa(process.execPath, args, { env });
  assert.equal(stdout, 'here');
  server.close();
});
