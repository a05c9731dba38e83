import { matchesGlob } from 'node:path';

/**
 * A job's share of the machine. A cluster of Switchlab's own server is idle about half of the time, so a core has room
 * for two.
 */
export const weights = { cluster: 1, core: 2, machine: Number.POSITIVE_INFINITY } as const;

/** The test files that need more than one cluster's share. The first matching pattern applies. */
export const heavyFiles: Readonly<Record<string, number>> = {
  // This file runs a dozen JVMs at a time.
  '**/runbook/checks/checks.apache.test.ts': weights.machine,
  '**/pasted/two-groups.apache.test.ts': weights.machine,
  // This file measures pauses, which are reported as unknown on an overloaded machine.
  'tools/cli/conformance/conformance-program.apache.test.ts': weights.machine,
  '**/*.apache.test.ts': weights.core,
  // These files run several clusters at a time.
  'tools/lab/upgrade/scenarios/round-trip.long.test.ts': weights.machine,
  '**/entrance.long.test.ts': weights.machine,
  '**/harms/live/*': weights.machine,
  // These files run three or more clusters at a time.
  '**/{cells,scenario-mistakes}.long.test.ts': weights.core + weights.cluster,
  // This file runs two clusters at a time.
  'tools/suite/planted/statements.long.test.ts': 2 * weights.cluster,
  // Simulations use virtual time, so they never wait.
  '**/simulation/**': weights.core,
  // These files run a Kubernetes control plane beside the cluster.
  'tools/operate/upgrade/testing/kubernetes/*': weights.core + weights.cluster,
  // These files run a cluster under load, and start programs at every step of an upgrade.
  'tools/operate/upgrade/{follow,testing/stand-ins}/*.long.test.ts': weights.core,
  'tools/cli/upgrade/rehearse-*.long.test.ts': weights.core,
  // These files run a browser.
  '**/{runbook-html,matrix-page,report}.long.test.ts': weights.core,
  'tools/cli/*/{cluster.system,live.system,matrix.long}.test.ts': 2 * weights.cluster,
};

export function weightOf(file: string): number {
  return Object.entries(heavyFiles).find(([pattern]) => matchesGlob(file, pattern))?.[1] ?? weights.cluster;
}
