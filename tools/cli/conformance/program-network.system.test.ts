import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { TestContext } from 'node:test';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';
import { shellQuoted } from '../../base/text/own-command.ts';
import { outsideHost, testInOwnNetwork } from '../../lab/machine/own-network.fixture.ts';
import { runTable } from './conformance-table.fixture.ts';

const node = shellQuoted(process.execPath);
const offline = { SWITCHLAB_OFFLINE: '1' };

/** Starts a listener on the namespace's own address. Returns its count, and the example program with a connection to it. */
async function programConnectedTo(t: TestContext, port: number) {
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    socket.on('error', () => undefined).resume();
  });
  await once(server.listen(port, outsideHost), 'listening');
  t.after(() => server.close());
  const connect = `net.connect(${port}, '${outsideHost}')`;
  return { program: `${node} -e "${connect}" & ${node} tools/api/fixture/orders.ts`, connections: () => connections };
}

testInOwnNetwork('a program that connects to a NameServer outside the lab ends the run', {}, async (t) => {
  const { program, connections } = await programConnectedTo(t, 9_876);
  const rows = ['--row', 'master killed', 'planned switch'];
  const { exitCode, all } = await runTable(['--program', program, '--parallel', '1', ...rows], offline);
  assert.equal(exitCode, 3, all);
  assert.match(all, /The program was stopped: it connected to 192\.0\.2\.1:9876/);
  assert.equal(connections(), 1);
});

testInOwnNetwork('a program keeps its database on another host', onlyInFullRun, async (t) => {
  const { program, connections } = await programConnectedTo(t, 5_432);
  const { exitCode, all } = await runTable(['--program', program, '--row', 'master killed'], offline);
  assert.equal(exitCode, 0, all);
  assert.ok(connections() > 0);
});
