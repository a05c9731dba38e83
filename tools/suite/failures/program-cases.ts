// The failures against which a user's program is tested.
import type { Topology } from '../../lab/settings/topology.ts';
import { topologyFile } from './feature.ts';

export interface ProgramLimits {
  readonly maxDuplicates?: number;
  readonly maxOutageSeconds?: number;
  readonly maxQueueOutageSeconds?: number;
}

/** The step that causes each failure, by its title. */
export const programFailures: Readonly<Record<string, string>> = {
  'master killed': 'the master is killed',
  'master paused': 'the master is paused',
  'master disconnected': 'the master is disconnected',
  'planned switch': 'an operator elects a slave',
  'NameServer lost': 'the first NameServer is lost',
};

/** The smallest cluster that survives each of the `programFailures` without losing messages. */
export const programTopology: Topology = {
  namesrvs: [false, true].map((controller) => ({ release: 'new', controller, guest: false, config: {} })),
  controllers: [],
  brokers: [
    {
      group: 'broker-a',
      release: 'new',
      roles: 'elected',
      replicas: 2,
      guests: [],
      // Raise the number of transaction checks, because profiles check as often as every second. A producer then still
      // has the default 450 s to find a new master.
      config: { allAckInSyncStateSet: true, transactionCheckMax: 450, enablePropertyFilter: true },
    },
  ],
};

export function programFeature(titles: readonly string[], group: string, limits: ProgramLimits): string {
  const { maxDuplicates, maxOutageSeconds, maxQueueOutageSeconds } = limits;
  const scenarios = titles.map((title) =>
    [
      `  @id:program-${title.toLowerCase().replace(' ', '-')}\n  Scenario: ${title}`,
      `Given the topology "${topologyFile(group)}"`,
      'And the program of --program is at work',
      ...(maxDuplicates === undefined ? [] : [`And the program may process ${maxDuplicates} messages twice`]),
      ...(maxOutageSeconds === undefined ? [] : [`And the program may stop for ${maxOutageSeconds} s`]),
      ...(maxQueueOutageSeconds === undefined
        ? []
        : [`And the program may stop consuming a queue for ${maxQueueOutageSeconds} s`]),
      `When ${programFailures[title]}`,
      'Then the outage of the program is measured',
      'And the cluster recovers once all faults are cleared',
      'And the program has lost no message, and is within its limits',
    ].join('\n    '),
  );
  return `Feature: Your program during failures\n\n${scenarios.join('\n\n')}\n`;
}
