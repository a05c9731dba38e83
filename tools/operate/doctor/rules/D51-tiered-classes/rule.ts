import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const keys = ['tieredBackendServiceProvider', 'tieredMetadataServiceProvider'] as const;
const prefix = 'org.apache.rocketmq.tieredstore.';
const movedIn = '5.3.0';
/**
 * The tiered store classes that were renamed. Each pair has the name before the release `movedIn`, and the name from
 * that release on.
 */
const moved = [
  ['provider.posix.PosixFileSegment', 'provider.PosixFileSegment'],
  ['provider.memory.MemoryFileSegment', 'provider.MemoryFileSegment'],
  ['metadata.TieredMetadataManager', 'metadata.DefaultMetadataStore'],
] as const;

function findProblems(broker: ConfFile): Diagnostic[] {
  const isMoved = gte(broker.version, movedIn);
  return keys.flatMap((key) => {
    const value = broker.given(key)?.value.trim();
    const names = moved.find((pair) => value === `${prefix}${pair[isMoved ? 0 : 1]}`);
    if (names === undefined) return [];
    const remedy = `Set ${key} = ${prefix}${names[isMoved ? 1 : 0]}. This is the same storage, so the data stays where it is.`;
    return [
      { ...diagnosticAt('moved', broker, key, `${key} = ${value}, which ${broker.version} does not have`), remedy },
    ];
  });
}

export const rule: Rule = {
  title: 'Tiered store class names match the release',
  cases: {
    moved: {
      severity: 'error',
      finds: 'a tiered store class name from the other side of the 5.3.0 rename',
      consequence: 'The broker does not find the class, and cannot open its tiered store.',
      remedy: 'Use the class name of this release.',
      reason: 'The classes were moved in 5.3.0.',
      proof: 'the reference server has no tiered store',
    },
  },
  check: ({ brokers }) => brokers.flatMap(findProblems),
};
