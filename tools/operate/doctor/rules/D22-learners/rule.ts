import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { knownIssues, releaseRangeText } from '../../../../model/known-issues/known-issue.ts';

const key = 'asyncLearner';
const affected = releaseRangeText(knownIssues().find(({ id }) => id === 'learner-becomes-master')!.affected);

function group({ name, replicas }: ConfiguredGroup, { controllers }: Deployment) {
  const switching = replicas.filter(inControllerMode);
  const first = switching.find((broker) => broker.flag(key));
  const full = switching.filter((broker) => !broker.flag(key));
  const unclean = controllers.find((file) => file.flag('enableElectUncleanMaster'));
  if (first === undefined) return [];
  const diagnostics = [];
  if (full.length === 0)
    diagnostics.push(diagnosticAt('only', first, key, `every given replica of ${name} is a learner`));
  else if (full.length === 1) {
    diagnostics.push(
      diagnosticAt(
        'one-candidate',
        first,
        key,
        `only one broker in group ${name} can be master (see ${full[0]!.path}), because the others have asyncLearner = true`,
      ),
    );
  }
  if (unclean !== undefined) {
    diagnostics.push(
      diagnosticAt(
        'unclean',
        first,
        key,
        `${name} has a learner, and enableElectUncleanMaster is set in ${unclean.path}`,
      ),
    );
  }
  const stores = full.flatMap(({ facts }) => facts.store ?? []);
  if (full.length > 0 && stores.length === full.length && stores.every(({ identity }) => identity === null)) {
    diagnostics.push(diagnosticAt('first', first, key, `no other replica of ${name} has registered yet`));
  }
  return diagnostics;
}

export const rule: Rule = {
  title: 'A learner is neither the first nor the only replica of its group',
  cases: {
    only: {
      severity: 'error',
      finds: 'a group of learners only',
      consequence: `According to the documentation, no master is ever elected. In releases ${affected}, the first learner becomes master, and no other replica ever gets in sync.`,
      remedy:
        'Leave two replicas of each group without asyncLearner (and pass the files of all replicas to the doctor).',
      requirement: 'CTL-BRK-16',
      proof: { scenario: 'learner-registers-first' },
    },
    'one-candidate': {
      severity: 'warning',
      finds: 'a group with one replica that is not a learner',
      consequence: 'If that replica fails, no other can take over.',
      remedy: 'Add a replica without asyncLearner.',
      requirement: 'CTL-BRK-16',
      proof: { scenario: 'learner-not-elected' },
    },
    unclean: {
      severity: 'error',
      finds: 'a learner with enableElectUncleanMaster',
      losesData: true,
      consequence: `Releases ${affected} elect the learner when no other replica is left, and the messages that it does not have are lost.`,
      remedy: 'Remove enableElectUncleanMaster.',
      requirement: 'CTL-BRK-16',
      proof: { scenario: 'learner-not-elected-unclean' },
    },
    first: {
      severity: 'warning',
      finds: 'a learner in a group whose other stores are new',
      consequence: `Releases ${affected} make the first replica to register the master, even a learner.`,
      remedy: 'Start another replica first, and wait until getSyncStateSet shows it as master.',
      requirement: 'CTL-BRK-16',
      proof: { scenario: 'learner-registers-first' },
    },
  },
  check: (deployment) => deployment.groups.flatMap((replicas) => group(replicas, deployment)),
};
