import { matchesGlob } from 'node:path';

/**
 * The unit and system test files that `npm test` leaves to `test:all`. Unlike long tests, the unit tests among them
 * count for coverage.
 */
export const slowFiles: readonly string[] = [
  // Searches with generated input or simulated faults. Each subject also has tests with fixed examples.
  'reference-impl/simulation/*/simulation.system.test.ts',
  'reference-impl/{bin/damaged/damaged,store/crash}.system.test.ts',
  'reference-impl/{ha/switches,store/model,store/batch-queues/random}.test.ts',
  'tools/operate/{doctor,explain}/testing/generated-*.test.ts',
  'tools/operate/convert/{property,killed.system}.test.ts',
  // The same check on every sample, layout or recording.
  'tools/operate/upgrade/testing/{every-cluster,every-site,unread-inputs,synchronous-plans}.test.ts',
  'tools/operate/upgrade/follow/simulation/round-trip.test.ts',
  'tools/operate/{doctor/testing/invariants,explain/testing/traces}.test.ts',
  'tools/suite/{campaign/sentences,conformance/*/describe,conformance/*/gate-selection}.system.test.ts',
  // Additional cases for commands that still have an end-to-end test in `npm test`.
  'tools/cli/*/{conformance,drill,full-disk,rehearse-guards,taken-by-npm}.system.test.ts',
  'tools/operate/convert/served.system.test.ts',
  'tools/operate/upgrade/**/{add-replica,leftover-checks,odd-values,prepared-files}.system.test.ts',
  // Detailed tests of components that the other jobs exercise anyway.
  'tools/dev/ci/test-command.system.test.ts',
  'tools/lab/{network/toxics,targets/apache-releases,targets/reference-programs}.system.test.ts',
];

export function isSlowTestFile(file: string): boolean {
  return slowFiles.some((pattern) => matchesGlob(file, pattern));
}
