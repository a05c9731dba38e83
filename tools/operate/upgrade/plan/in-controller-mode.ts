import { gte } from 'semver';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { defaultVersion } from '../../../model/deployment/read/read-deployment.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { synchronousSettings } from '../../../lab/upgrade/synchronous-replication.ts';
import { settingsOf } from './fit.ts';

const replacedKeys = new Set(['brokerRole', 'brokerId', 'enableDLegerCommitLog', 'enableControllerMode']);

/** The deployment after a migration to controller mode, before a release is chosen: synchronous groups stay synchronous. */
export function asControllerModeDeployment({
  files,
  groups,
  probes,
  workloads,
  auxiliaryFiles,
}: Deployment): Deployment {
  // With no specific release, settings that only some releases need are not added; they appear as advice instead.
  const targetOf = (release: 'old' | 'new') => ({ ...parseOneTarget(`reference:${release}`), rocketmq: null });
  const migrated = new Map(
    groups.flatMap(({ replicas }) => {
      const before = { replicas: replicas.map(settingsOf), target: targetOf(replicas[0]!.release) };
      const elected = before.replicas.map((own) => ({ ...own, enableControllerMode: true }));
      const synchronous = synchronousSettings(before, { replicas: elected, target: targetOf('new') });
      return replicas.map(
        (file) => [file, withSettings(file, { enableControllerMode: true, ...synchronous })] as const,
      );
    }),
  );
  return new Deployment(
    files.map((file) => migrated.get(file) ?? file),
    probes,
    workloads,
    auxiliaryFiles,
  );
}

/** Adds settings before the user's own, so that the user's values take precedence. */
function withSettings({ facts }: ConfFile, settings: Readonly<Record<string, unknown>>): ConfFile {
  const added = Object.entries(settings).map(([key, value]) => ({ key, value: String(value), line: 1 }));
  const pairs = [...added, ...facts.pairs.filter(({ key }) => !replacedKeys.has(key))];
  return new ConfFile({ ...facts, pairs, version: gte(facts.version, '5.0.0') ? facts.version : defaultVersion });
}
