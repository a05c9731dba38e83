// The audit's topic and consumer group. No client uses them, and a broker that created them again by itself would give
// them other settings.
import { OperatorChanges } from '../../assertions/metadata/records/operator-changes.ts';
import { RememberedRecords } from '../../assertions/metadata/records/remembered-records.ts';
import { seededRecords } from '../../assertions/metadata/records/seeded-changes.ts';
import type { Trial } from '../../trial/trial.ts';

export async function rememberUnusedMetadata(trial: Trial): Promise<void> {
  await trial.with(OperatorChanges).restore();
  await trial.with(RememberedRecords).remember(seededRecords.topic, ['topicFilterType', 'MULTI_TAG']);
  await trial.with(RememberedRecords).remember(seededRecords.group, ['consumeEnable', 'false']);
  await awaitUnusedMetadata(trial);
}

export async function awaitUnusedMetadata(trial: Trial): Promise<void> {
  for (const server of trial.replicas)
    for (const record of [seededRecords.topic, seededRecords.group])
      await trial.with(RememberedRecords).awaitOn(server, record, { deadlineMs: trial.deadlines.online });
}
