import { shellQuoted } from '../../../base/text/own-command.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { DeployedServer } from '../site/server.ts';

export function containerNotes({ start, stages }: UpgradePlan, servers: readonly DeployedServer[]): string[] {
  const own = servers.filter(({ container }) => container !== null);
  const [first] = own.toSorted((a, b) => Number(b.role === 'broker') - Number(a.role === 'broker'));
  if (first === undefined) return [];
  const verbs = new Set(stages.flatMap(({ steps }) => steps.map(({ do: { verb } }) => verb)));
  const changesStores = (['keep', 'clear', 'delete', 'copy'] as const).some((verb) => verbs.has(verb));
  const isPods = first.container!.workload.pods !== undefined;
  const shell = isPods
    ? 'a pod that mounts its volume claim'
    : `docker compose run --rm --no-deps --entrypoint sh ${shellQuoted(first.container!.workload.name)}`;
  const copy = isPods
    ? 'Give the pod a second volume for the backup'
    : 'Mount a host folder for the backup, for example with --user root -v /srv/kept:/home/rocketmq/store.kept';
  const kept = verbs.has('keep')
    ? ` A backup made there next to the store is deleted with the container. ${copy}.`
    : '';
  const isShared = ({ role, container }: DeployedServer) =>
    role === 'broker' && container!.count > 1 && container!.workload.kind === 'kubernetes';
  const elected =
    start.roles === 'elected' ? own.filter((server) => isShared(server) && server.container!.index === 0) : [];
  return [
    ...(isPods && verbs.has('set')
      ? [
          'Line numbers in diffs refer to your original files. A setting that you add to a manifest shifts the lines below it.',
        ]
      : []),
    ...(changesStores
      ? [
          `Run commands that change a store on the host, as a user with write access to it. If a store is on a volume that you cannot reach from the host, use ${shell}.${kept}`,
        ]
      : []),
    ...(verbs.has('convert')
      ? [
          "RocketMQ's images do not include Switchlab. Convert the stores on a machine that has both Switchlab and the store volumes, using the paths on that machine.",
        ]
      : []),
    ...elected.map(
      ({ name, container }) =>
        `Kubernetes stops the pods of ${container!.workload.pods!.owner} with the highest numbers first, so ${name} must be the master. If it is not, elect it with mqadmin electMaster.`,
    ),
  ];
}
