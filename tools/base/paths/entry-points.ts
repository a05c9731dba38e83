import path from 'node:path';
import { codeRoot, isBundled } from './project-root.ts';

/** The modules that are started or imported by their path. A bundle has a file for each of them. */
export const entryPoints = [
  'reference-impl/bin/mqadmin.ts',
  'reference-impl/bin/mqbroker.ts',
  'reference-impl/bin/mqcontroller.ts',
  'reference-impl/bin/mqnamesrv.ts',
  'reference-impl/simulation/controllers/run.ts',
  'steps/support/params.ts',
  'tools/api/cluster-program.ts',
  'tools/api/index.ts',
  'tools/cli/bench.ts',
  'tools/cli/bisect.ts',
  'tools/cli/campaign.ts',
  'tools/cli/clients.ts',
  'tools/cli/cluster.ts',
  'tools/cli/conformance.ts',
  'tools/cli/convert.ts',
  'tools/cli/dispatch.ts',
  'tools/cli/doctor.ts',
  'tools/cli/drill.ts',
  'tools/cli/explain.ts',
  'tools/cli/follow.ts',
  'tools/cli/list.ts',
  'tools/cli/matrix.ts',
  'tools/cli/rehearse.ts',
  'tools/cli/releases.ts',
  'tools/cli/report.ts',
  'tools/cli/requirements.ts',
  'tools/cli/watch.ts',
  'tools/lab/machine/spawner-program.ts',
  'tools/lab/machine/watcher-program.ts',
  'tools/lab/network/builtin/program.ts',
  'tools/lab/network/relay-program.ts',
  'tools/lab/stock-clients/proxy/namespace-program.ts',
  'tools/lab/traffic/sends-program.ts',
  'tools/suite/bench/naive-server.ts',
  'tools/suite/campaign/simulated/runner-program.ts',
  'tools/suite/conformance/runner/all-steps.ts',
  'tools/suite/conformance/runner/order-plugin.ts',
  'tools/suite/conformance/runner/runner-program.ts',
] as const;

export type EntryPoint = (typeof entryPoints)[number];

/** Node's options for a process or thread that runs an entry point. */
export const entryPointOptions: readonly string[] = [
  '--disable-warning=ExperimentalWarning',
  ...(isBundled ? ['--enable-source-maps'] : []),
];

export function fileInBundle(bundle: string, entryPoint: EntryPoint): string {
  return path.join(bundle, entryPoint.replace(/\.ts$/, '.js'));
}

/** The file of an entry point in the running code, so that a bundle and the sources are never mixed. */
export function fileOf(entryPoint: EntryPoint): string {
  return isBundled ? fileInBundle(codeRoot, entryPoint) : path.join(codeRoot, entryPoint);
}
