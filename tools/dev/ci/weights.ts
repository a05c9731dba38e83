import { matchesGlob } from 'node:path';

/**
 * The shares of the machine that a job can need. A cluster of the reference server is idle about half of the time, so
 * one core can run two clusters.
 */
export const jobWeights = { cluster: 1, core: 2, machine: Number.POSITIVE_INFINITY } as const;

/** The test files that need more than one cluster's share. The first matching pattern applies. */
export const heavyFileWeights: Readonly<Record<string, number>> = {
  // This file runs a dozen JVMs at a time.
  '**/runbook/checks/checks.apache.test.ts': jobWeights.machine,
  '**/pasted/two-groups.apache.test.ts': jobWeights.machine,
  // These files measure pauses, which are reported as unknown on an overloaded machine.
  'tools/cli/conformance/conformance-program.apache.test.ts': jobWeights.machine,
  'tools/cli/testing/verdicts/conformance.long.test.ts': jobWeights.machine,
  '**/*.apache.test.ts': jobWeights.core,
  // These files run several clusters at a time.
  'tools/lab/upgrade/scenarios/round-trip.long.test.ts': jobWeights.machine,
  '**/{cells,entrance}.long.test.ts': jobWeights.machine,
  '**/harms/live/*': jobWeights.machine,
  // This file runs three clusters at a time.
  '**/scenario-mistakes.long.test.ts': jobWeights.core + jobWeights.cluster,
  // This file runs two clusters at a time.
  'tools/suite/planted/statements.long.test.ts': 2 * jobWeights.cluster,
  // Simulations use virtual time, so they never wait.
  '**/simulation/**': jobWeights.core,
  // These files run a Kubernetes control plane beside the cluster.
  'tools/operate/upgrade/testing/kubernetes/*': jobWeights.core + jobWeights.cluster,
  // These files run a cluster under load, and start programs at every step of an upgrade.
  'tools/operate/upgrade/{follow,testing/stand-ins}/*.long.test.ts': jobWeights.core,
  'tools/cli/upgrade/rehearse-*.long.test.ts': jobWeights.core,
  // These files run a browser.
  '**/{runbook-html,matrix-page,report}.long.test.ts': jobWeights.core,
  'tools/cli/*/{cluster.system,live.system,matrix.long}.test.ts': 2 * jobWeights.cluster,
};

export function testFileWeight(file: string): number {
  return Object.entries(heavyFileWeights).find(([pattern]) => matchesGlob(file, pattern))?.[1] ?? jobWeights.cluster;
}

/** Jobs start in order, so cores would be idle whenever a heavy job waited for lighter ones to end. */
export function heaviestFirst(files: readonly string[]): string[] {
  // The difference of two infinite weights is NaN, which `sort` takes for equality.
  return files.toSorted((a, b) => testFileWeight(b) - testFileWeight(a));
}
