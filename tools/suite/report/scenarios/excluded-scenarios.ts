import { identifiesBrokersByAddress } from '../../../lab/targets/support.ts';
import { inheritedRelease } from '../../../lab/targets/target.ts';
import type { Targets } from '../../../lab/targets/targets.ts';

/** Scenarios that a run excludes automatically. */
export interface ExcludedScenarios {
  readonly tags: string;
  /** A sentence that says what the excluded scenarios need, and how to provide it. */
  readonly needs: string;
}

/** The scenarios that these targets cannot run, such as those that need a guest or a particular release. */
export function scenarioExclusionsFor(targets: Targets): ExcludedScenarios[] {
  const { guest } = targets;
  const oldGuest =
    'its scenarios need a second implementation of an old release. For example, add --guest apache:4.9.7.';
  const anyGuest = 'its scenarios need a second implementation. For example, add --guest apache:5.3.3.';
  const all = [
    guest === null && { tags: 'not @mixed', needs: anyGuest },
    guest?.release === 'old' && { tags: 'not @mixed or @old-guest', needs: anyGuest },
    guest?.release === 'new' && { tags: 'not @old-guest', needs: oldGuest },
    !identifiesBrokersByAddress(targets) && {
      tags: 'not @identity-by-address',
      needs: 'its scenarios apply to releases up to 5.1.0. Specify one, such as --target apache:5.1.0.',
    },
    inheritedRelease(targets.new) === null && {
      tags: 'not @from-apache',
      needs: 'its scenarios apply to Apache RocketMQ releases. Specify one, such as --target apache:5.3.3.',
    },
  ];
  return all.filter((exclusion) => exclusion !== false);
}

/** The tags that a run excludes. The targets must have no guest, so that every exclusion has the form `not <tag>`. */
export function excludedTagsOf(targets: Targets): string[] {
  return scenarioExclusionsFor(targets).map(({ tags }) => tags.replace(/^not /, ''));
}
