// The defects with which the servers of a story are built, for the states that no fault or damage can make false.
import { plantedDefects } from '../../planted/planted-defect.ts';
import type { SourceChange } from '../../planted/source-changes.ts';

export function planted(...names: string[]): SourceChange[] {
  return plantedDefects(names).flatMap(({ changes }) => changes);
}

export const heartbeatsSkipAController: SourceChange = {
  file: 'reference-impl/broker/role/controller-list.ts',
  from: 'const addresses = new Set(await this.#read());',
  to: 'const addresses = new Set((await this.#read()).slice(0, 1));',
};

export const largeMessagesAreCutShort: SourceChange = {
  file: 'reference-impl/broker/send/send-path.ts',
  from: ': appendSingleMessage(this.#broker, send, message, sent);',
  to: ': appendSingleMessage(this.#broker, send, { ...message, body: message.body.subarray(0, 65536) }, sent);',
};

export const sendsWaitForNoReplica: SourceChange = {
  file: 'reference-impl/broker/send/acknowledgements.ts',
  from: 'Math.min(stored, this.#replicatedOffset)',
  to: 'stored',
};

export const clockIsIgnored: SourceChange = {
  file: 'reference-impl/base/lab-faults.ts',
  from: "shiftClock(() => numberIn('clock'), clock);",
  to: 'shiftClock(() => 0, clock);',
};

/** The leak ends at 100 threads, because each is a whole JavaScript engine. */
export const haConnectionsLeakThreads: SourceChange = {
  file: 'reference-impl/ha/listener.ts',
  from: '.createServer(accept);',
  to: `.createServer((socket) => {
    const { Worker } = process.getBuiltinModule('node:worker_threads');
    const leaked = (globalThis.leakedThreads ??= []);
    if (leaked.length < 100) leaked.push(new Worker('setInterval(() => {}, 1e6)', { eval: true }));
    accept(socket);
  });`,
};

export const storePathIsIgnored: SourceChange = {
  file: 'reference-impl/controller/start.ts',
  from: 'join(config.controllerStorePath, ',
  to: "join(config.controllerStorePath + '-elsewhere', ",
};

export const metricMissesABroker: SourceChange = {
  file: 'reference-impl/controller/metrics/prometheus.ts',
  from: 'broker_set: brokerName }, value: count }',
  to: 'broker_set: brokerName }, value: count - 1 }',
};
