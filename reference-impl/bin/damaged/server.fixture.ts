// Runs the server roles named in the arguments, for fuzzing. All outgoing connections go to a local stub.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import type { AddressBook } from '../../base/address.ts';
import { createLog } from '../../base/log.ts';
import type { RunningServer } from '../../base/running.ts';
import { testBrokerSettings } from '../../broker/test-broker.fixture.ts';
import { startBroker } from '../../broker/start.ts';
import { brokerConfig } from '../../config/broker.ts';
import { controllerConfig } from '../../config/controller.ts';
import { namesrvConfig } from '../../config/namesrv.ts';
import { startController } from '../../controller/start.ts';
import { startNamesrv } from '../../namesrv/start.ts';
import { createProcessTls } from '../../tls/process-tls.ts';
import { fuzzingAccount } from './requests.fixture.ts';

const [folder, ...roles] = process.argv.slice(2) as [string, ...FuzzedRole[]];
const log = createLog('damaged', 'error');

/** The stub, which closes every connection. */
const nobody = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(nobody, 'listening');
const { port } = nobody.address() as { port: number };
const addressBook: AddressBook = { dial: () => ({ host: '127.0.0.1', port }) };
const tls = createProcessTls(new Map([['tls.config.file', '/none']]), {
  release: 'new',
  log,
  isBroker: false,
  useTLS: false,
});
const context = { release: 'new', log, addressBook, tls } as const;

export type FuzzedRole = keyof typeof start;

const start = {
  async broker() {
    const config = brokerConfig('new', {
      ...(await testBrokerSettings(join(folder, 'store'))),
      enablePropertyFilter: true,
      authenticationEnabled: true,
      authenticationMetadataProvider:
        'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
      initAuthenticationUser: JSON.stringify({
        username: fuzzingAccount.accessKey,
        password: fuzzingAccount.secretKey,
      }),
    });
    return startBroker({ ...context, config, defect: null });
  },
  async namesrv() {
    const files = { kvConfigPath: join(folder, 'kv.json'), configStorePath: join(folder, 'namesrv.properties') };
    return startNamesrv({ ...context, config: namesrvConfig('new', { listenPort: 0, ...files }) });
  },
  async controller() {
    const { listenPort } = await testBrokerSettings(folder);
    const config = controllerConfig({
      controllerDLegerGroup: 'grp',
      controllerDLegerPeers: `n0-127.0.0.1:${listenPort}`,
      controllerDLegerSelfId: 'n0',
      controllerStorePath: join(folder, 'controller'),
      configStorePath: join(folder, 'controller.properties'),
      mappedFileSize: 1 << 20,
    });
    return startController({ ...context, config });
  },
};

const addresses: Record<string, string> = {};
const all: RunningServer[] = [];
for (const role of roles) {
  const running = await start[role]();
  all.push(running);
  addresses[role] = (running.addresses.remoting ?? running.addresses.controller)!;
}
process.on('message', () => process.send!(Math.round(process.memoryUsage().rss / 1048576)));
process.on('SIGTERM', () => void Promise.all(all.map((running) => running.stop())).then(() => process.exit(0)));
process.send!(addresses);
