import { ConditionFailure } from '../../../base/errors.ts';
import { singleQueueTopic } from '../../assertions/replication/copied-queue.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { WritableBroker } from '../../traffic/writes/follow-up.ts';
import type { WriteKind } from '../../traffic/writes/write-kind.ts';
import { directSendKinds, followUpKinds, sendKinds } from '../../traffic/writes/writes.ts';
import { DirectSender } from '../../trial/direct-sender.ts';
import type { Trial } from '../../trial/trial.ts';
import { DirectMessages, type ExpectedOutcome } from './direct-messages.ts';

/** Asserts that each kind of write to the master ends as a plain send does. The report names those that were not tried. */
export async function assertEveryWriteEnds(trial: Trial, wanted: ExpectedOutcome['kind']): Promise<void> {
  const master = await trial.master();
  const isTried = (name: string, { needsRelease5, unusableWith }: WriteKind, exception?: string) => {
    const setting = unusableWith?.(trial.cluster.server(master.name).settings.at(-1)!);
    const isTooOld = needsRelease5 && master.target.release === 'old';
    const reason = isTooOld ? 'it needs release 5' : setting === undefined ? exception : `of ${setting}`;
    if (reason !== undefined) trial.observe('write not tried', name, `not tried: ${name}, because ${reason}`);
    return reason === undefined;
  };
  for (const name of directSendKinds)
    if (isTried(name, sendKinds[name])) await trial.with(DirectMessages).awaitOutcome(master, name, wanted);
  for (const [name, kind] of Object.entries(followUpKinds)) {
    if (!isTried(name, kind, wanted === 'SEND_OK' ? undefined : kind.exception)) continue;
    const { outcome, remark } = await kind.tryOn(asWritable(trial, master, name));
    if (outcome !== 'SEND_OK')
      throw new ConditionFailure(`${master.name} acknowledges sends, but a ${name} failed: ${remark}`, {
        id: 'follow-up-outcome',
        fields: { write: name, outcome },
      });
  }
}

function asWritable(trial: Trial, master: PlannedServer, name: string): WritableBroker {
  const queue = { topic: singleQueueTopic, queueId: 0 };
  return {
    operator: trial.operator,
    brokerName: trial.group,
    address: trial.cluster.addressOf(master),
    topic: queue.topic,
    async send(details) {
      const keys = [`${name.replace(' ', '-')}-${Date.now()}`];
      const sent = await trial.with(DirectSender).send(master, queue, { ...details, keys });
      const { kind, remark } = sent.outcome;
      if (kind === 'SEND_OK') return sent;
      throw new ConditionFailure(`The message for a ${name} ended with ${kind}: ${remark}`, { isLate: true });
    },
  };
}
