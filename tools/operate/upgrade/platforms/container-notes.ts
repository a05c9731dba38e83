import { t } from '../../../base/text/language.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { restartPatternOf } from '../plan/restarts.ts';
import type { DeployedServer } from '../site/server.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';

/**
 * Returns the broker pods that must be masters when the plan scales their StatefulSet down, because Kubernetes stops
 * them last.
 */
export function podsThatMustBeMaster(plan: UpgradePlan, servers: readonly DeployedServer[]): DeployedServer[] {
  if (plan.start.roles !== 'elected' || !restartPatternOf(plan, 'broker').isStoppedTogether) return [];
  return servers.filter(
    ({ role, container }) =>
      role === 'broker' && container?.workload.kind === 'kubernetes' && container.count > 1 && container.index === 0,
  );
}

export function containerNotes(plan: UpgradePlan, servers: readonly DeployedServer[]): string[] {
  const { stages } = plan;
  const inContainers = servers.filter(({ container }) => container !== null);
  const [first] = inContainers.toSorted((a, b) => Number(b.role === 'broker') - Number(a.role === 'broker'));
  if (first === undefined) return [];
  const effects = stages.flatMap(({ steps }) => steps.map((step) => effectsOf(step.do)));
  const storeChanges = new Set(effects.map(({ store }) => store));
  const changesStores = (['backs up', 'empties', 'deletes files', 'copies'] as const).some((change) =>
    storeChanges.has(change),
  );
  const isPods = first.container!.workload.pods !== undefined;
  const shell = isPods
    ? t`a pod that mounts its volume claim`
    : `docker compose run --rm --no-deps --entrypoint sh ${shellQuoted(first.container!.workload.name)}`;
  const copy = isPods
    ? t`Give the pod a second volume for the backup`
    : t`Mount a host folder for the backup, for example with --user root -v /srv/kept:/home/rocketmq/store.kept`;
  const kept = storeChanges.has('backs up')
    ? t` A backup made there next to the store is deleted with the container. ${copy}.`
    : '';
  return [
    ...(isPods && effects.some(({ files }) => files === 'sets')
      ? [
          t`Line numbers in diffs refer to your original files. A setting that you add to a manifest shifts the lines below it.`,
        ]
      : []),
    ...(changesStores
      ? [
          t`Run commands that change a store on the host, as a user with write access to it. If a store is on a volume that you cannot reach from the host, use ${shell}.${kept}`,
        ]
      : []),
    ...(storeChanges.has('converts')
      ? [
          t`RocketMQ's images do not include Switchlab. Convert the stores on a machine that has both Switchlab and the store volumes, using the paths on that machine.`,
        ]
      : []),
    ...podsThatMustBeMaster(plan, servers).map(
      ({ name, container }) =>
        t`Kubernetes stops the pods of ${container!.workload.pods!.owner} with the highest numbers first, so ${name} must be the master. If it is not, elect it with mqadmin electMaster.`,
    ),
  ];
}
