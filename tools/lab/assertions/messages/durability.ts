import type { Settings } from '../../../base/input/settings-file.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { durabilityKeys, type DurabilitySettings } from '../../judge/history/reading.ts';
import { isReplicatedSafely } from '../../judge/replica-duties.ts';
import type { Trial } from '../../trial/trial.ts';
import { syncRemovalRangeMs } from '../intervals.ts';

export function groupDurabilitySettings(trial: Trial): DurabilitySettings {
  const { cluster, replicas, controllers, group } = trial;
  const settingsOf = (server: PlannedServer) => cluster.settingsOverTime(server).map(onlyDurability);
  return {
    group,
    brokers: new Map(
      replicas.map((server) => [
        server.name,
        settingsOf(server).map((serverSettings) => inTermsOfRelease5(server, serverSettings)),
      ]),
    ),
    controllers: controllers.flatMap(settingsOf),
    lagMs: syncRemovalRangeMs(trial)[1],
  };
}

/** Whether the settings let this master acknowledge a message that a possible successor lacks. */
export function canAcknowledgeUnreplicated(trial: Trial, master: string): boolean {
  return !isReplicatedSafely(master, groupDurabilitySettings(trial));
}

/**
 * Translates a broker's durability settings into those of release 5. A `SYNC_MASTER` of release 4 has no
 * `inSyncReplicas`, and waits for one slave.
 */
function inTermsOfRelease5({ target }: PlannedServer, settings: Settings): Settings {
  const withRole = { brokerRole: 'ASYNC_MASTER', ...settings };
  return target.release === 'old'
    ? { ...withRole, inSyncReplicas: withRole.brokerRole === 'SYNC_MASTER' ? 2 : 1 }
    : withRole;
}

/**
 * Keeps only the settings that affect durability. The result is saved in the history, and other settings may be secret.
 */
function onlyDurability(settings: Settings): Settings {
  return Object.fromEntries(Object.entries(settings).filter(([key]) => durabilityKeys.includes(key)));
}
