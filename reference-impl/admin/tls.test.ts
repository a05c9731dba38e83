import assert from 'node:assert/strict';
import { test } from 'node:test';
import { silentLog } from '../base/log.ts';
import { RequestCode } from '../remoting/codes.ts';
import { createRemotingServer } from '../remoting/server.ts';
import { createServerTls } from '../tls/server-tls.ts';
import { tlsSettings } from '../tls/tls.fixture.ts';
import { runAdmin } from './run.ts';

test("mqadmin uses TLS with -Dtls.enable=true, like Apache's mqadmin", async (t) => {
  const tls = createServerTls(tlsSettings({ 'tls.server.mode': 'enforcing' }), silentLog);
  const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0, tls });
  server.handle(RequestCode.GET_NAMESRV_CONFIG, () => ({ code: 0, body: Buffer.from('listenPort=9876\n') }));
  await server.start();
  const { JAVA_OPT_EXT } = process.env;
  t.after(async () => {
    if (JAVA_OPT_EXT === undefined) delete process.env.JAVA_OPT_EXT;
    else process.env.JAVA_OPT_EXT = JAVA_OPT_EXT;
    await server.stop();
  });
  const told = async (options: string) => {
    process.env.JAVA_OPT_EXT = options;
    let text = '';
    const write = (part: string) => void (text += part);
    await runAdmin(['getNamesrvConfig', '-n', `127.0.0.1:${server.port}`], { out: write, err: write });
    return text;
  };
  assert.match(await told('-Xmx1g -Dtls.enable=true'), /listenPort\s*= *9876/);
  assert.doesNotMatch(await told('-Dtls.server.mode=enforcing'), /9876$/m);
});
