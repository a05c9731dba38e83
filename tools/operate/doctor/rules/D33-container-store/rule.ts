import path from 'node:path';
import { type DockerBroker, dockerBrokers, diagnosticAtPlace } from '../../analysis/docker.ts';
import {
  isPathWithin,
  type PersistentLocation,
  persistentLocationOf,
} from '../../../../model/deployment/place-on-machine.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Mount } from '../../../../model/deployment/platforms/workload.ts';
import type { ConfiguredGroup } from '../../../../model/deployment/deployment.ts';

const proof = 'no scenario runs containers';
const layer = 'Data that a process writes outside a volume is stored in the container.';

function storeOf({ broker, docker }: DockerBroker): string | null {
  if (broker.isUnresolved('storePathRootDir')) return null;
  const root = broker.given('storePathRootDir')?.value.trim() ?? null;
  if (root !== null) return root.startsWith('/') ? path.posix.normalize(root) : null;
  return docker.home === null ? null : `${docker.home}/store`;
}

/** The host folder or named volume that holds a broker's store. */
function persistentStoreLocation(broker: DockerBroker): PersistentLocation | null {
  const store = storeOf(broker);
  const kept = store === null ? null : persistentLocationOf(store, broker.workload.mounts);
  return kept?.source === '' ? null : kept;
}

function missingVolumeDiagnostics(broker: DockerBroker): Diagnostic[] {
  const { workload } = broker;
  const store = storeOf(broker);
  const folders = workload.mounts.filter(({ target, kind }) => kind !== 'configuration' && !/\.\w+$/.test(target));
  if (store === null || folders.some(({ target }) => isPathWithin(store, target) || isPathWithin(target, store)))
    return [];
  const meant = folders.find(({ target }) => /(store|data)\/?$/.test(target));
  if (meant === undefined)
    return [
      diagnosticAtPlace(
        'none',
        workload,
        `messages are stored in ${store}, which is not on a volume`,
        mountVolumeRemedy(store),
      ),
    ];
  const text = `messages are stored in ${store}, but the volume is mounted at ${meant.target}`;
  return [diagnosticAtPlace('missed', meant, text, mountVolumeRemedy(store))];
}

/**
 * Reports stores that are not on a volume. That is usual in a trial setup, but is an error if the group replicates
 * synchronously and none of its brokers has a volume.
 */
function unkeptStores(brokers: readonly DockerBroker[], groups: readonly ConfiguredGroup[]): Diagnostic[] {
  const found = new Map(brokers.map((broker) => [broker.broker, missingVolumeDiagnostics(broker)]));
  for (const { replicas } of groups) {
    const isSynchronous =
      replicas.length > 1 && replicas.some((replica) => replica.text('brokerRole') === 'SYNC_MASTER');
    if (isSynchronous && replicas.every((replica) => found.get(replica)?.[0]?.case === 'none'))
      for (const replica of replicas) found.set(replica, [{ ...found.get(replica)![0]!, case: 'none-in-group' }]);
  }
  return [...found.values()].flat();
}

/**
 * Returns the remedy for a store that is not on a volume. It starts with a backup, because changing volumes recreates
 * the container and deletes its data.
 */
function mountVolumeRemedy(store: string): string {
  return `Check first whether the container has messages that you need. If so, stop it and back up its whole store with docker cp, because recreating the container deletes it. Then mount a volume that contains the store at ${store}.`;
}

/** The uid and gid of Apache's images. */
const rocketmqUserId = 3000;

/** Whether the mount's source is below the Compose file's folder. */
function isBeside({ path: file, source }: Mount): boolean {
  return !path.relative(path.dirname(file), source).startsWith('..');
}

/** Reports a store folder that the container's user cannot write to. Docker creates a missing folder as root. */
function unwritable(broker: DockerBroker): Diagnostic[] {
  const { docker, workload } = broker;
  // For the old rocketmqinc images, infer the user's home from the mount target.
  const isOfOld = docker.home === null && /(^|\/)rocketmqinc\/rocketmq([:@]|$)/.test(docker.image);
  const mount = isOfOld
    ? workload.mounts.find(({ target }) => target === '/home/rocketmq/store')
    : persistentStoreLocation(broker)?.mount;
  if (mount?.owner === undefined || mount.owner === 'unknown' || !(isOfOld || docker.home === '/home/rocketmq'))
    return [];
  const folder = mount.source;
  const remedy = `Check the folder's owner: ls -ldn ${folder}. If it is not ${rocketmqUserId}, run: sudo chown -R ${rocketmqUserId}:${rocketmqUserId} ${folder}`;
  if (mount.owner === 'absent')
    // Report a missing folder only if it is inside the project. A folder elsewhere may well exist on the real host.
    return !isBeside(mount)
      ? []
      : [
          diagnosticAtPlace(
            'no-folder',
            mount,
            `${folder} does not exist yet, and the broker runs as user ${rocketmqUserId}`,
            remedy,
          ),
        ];
  const { user, group, mode } = mount.owner;
  const mayWrite = user === rocketmqUserId ? 0o200 : group === rocketmqUserId ? 0o020 : 0o002;
  if ((mode & mayWrite) !== 0) return [];
  const text = `${folder} belongs to user ${user}, but the broker runs as user ${rocketmqUserId}`;
  return [diagnosticAtPlace('unwritable', mount, text, remedy)];
}

function shared(brokers: readonly DockerBroker[]): Diagnostic[] {
  const owners = new Map<string, DockerBroker>();
  return brokers.flatMap((broker) => {
    const kept = persistentStoreLocation(broker);
    if (kept === null) return [];
    const { workload } = broker;
    const place = `${workload.path} ${kept.source}`;
    const owner = owners.get(place);
    if (owner === undefined) owners.set(place, broker);
    if (owner === undefined || owner.workload === workload) return [];
    const text = `containers "${owner.workload.name}" and "${workload.name}" store their messages in the same folder, ${kept.source}`;
    return [diagnosticAtPlace('shared', kept.mount, text, undefined, [persistentStoreLocation(owner)!.mount])];
  });
}

export const rule: Rule = {
  title: 'A containerized broker stores its messages on a volume',
  cases: {
    missed: {
      severity: 'error',
      finds: 'a volume that is not mounted where the messages are stored',
      consequence:
        'The volume stays empty. The messages are deleted when the container is removed, for example by docker compose down or an image update.',
      remedy: 'Check whether the container has messages that you need. Then mount the volume where they are stored.',
      reason: layer,
      proof,
    },
    none: {
      severity: 'note',
      finds: 'a broker in a container without a volume',
      consequence:
        'The messages are deleted when the container is removed, for example by docker compose down or an image update.',
      remedy: 'Check whether the container has messages that you need. Then mount a volume where they are stored.',
      reason: layer,
      proof,
    },
    'none-in-group': {
      severity: 'error',
      finds: 'a SYNC_MASTER and its slaves, all in containers without a volume',
      consequence:
        'Replication does not protect the messages: docker compose down or an image update deletes every copy.',
      remedy: 'Check whether the containers have messages that you need. Then mount a volume for each store.',
      reason: layer,
      proof,
    },
    unwritable: {
      severity: 'error',
      harm: 'start',
      finds: "a host folder for the store that the container's user cannot write to",
      consequence: 'The broker exits at start with code 253, or with a NullPointerException in ScheduleMessageService.',
      remedy: "Check the folder's owner, and change it to user 3000.",
      link: 'https://github.com/apache/rocketmq-docker/issues/17',
      proof,
    },
    'no-folder': {
      severity: 'note',
      harm: 'start',
      finds: 'a host folder for the store that does not exist yet',
      consequence:
        'Docker creates the folder as root. The broker cannot write to it, and exits at start with code 253 or a NullPointerException.',
      remedy: "Check the folder's owner, and change it to user 3000.",
      link: 'https://github.com/apache/rocketmq-docker/issues/17',
      proof,
    },
    shared: {
      severity: 'error',
      harm: 'start',
      finds: 'two containerized brokers that share a store folder',
      consequence: 'The second broker finds the store locked and exits: "Lock failed,MQ already started".',
      remedy:
        "Check which broker's messages are in the folder. That broker keeps the folder, and the other needs its own.",
      requirement: 'CTL-ID-14',
      reason: 'A running broker holds an exclusive lock on its store.',
      proof: 'the second process exits immediately: STORE_LOCKED in docs/reference/error-codes.md',
    },
  },
  check(deployment) {
    const brokers = dockerBrokers(deployment);
    return [...unkeptStores(brokers, deployment.groups), ...brokers.flatMap(unwritable), ...shared(brokers)];
  },
};
