import { isJRaft } from '../../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';
import { type Diagnostic, diagnosticAt, type Rule } from '../../rule.ts';

function broker(file: ConfFile) {
  if (!inControllerMode(file)) return [];
  const folder = file.facts.store?.dledgerFolder ?? null;
  return [
    ...(file.flag('enableDLegerCommitLog')
      ? [
          diagnosticAt(
            'two-modes',
            file,
            'enableDLegerCommitLog',
            'enableControllerMode and enableDLegerCommitLog are both true',
          ),
        ]
      : []),
    ...(file.flag('enableSlaveActingMaster')
      ? [
          diagnosticAt(
            'acting-master',
            file,
            'enableSlaveActingMaster',
            'enableControllerMode and enableSlaveActingMaster are both true',
          ),
        ]
      : []),
    ...(folder === null
      ? []
      : [
          diagnosticAt(
            'dledger-store',
            file,
            'enableControllerMode',
            `${file.facts.store!.path} contains ${folder}, a DLedger commit log`,
          ),
        ]),
  ];
}

/** Reports keys of the Raft implementation that `controllerType` does not select. */
function unusedRaftKeyDiagnostics(file: ConfFile) {
  const begin = isJRaft(file) ? 'controllerDLeger' : 'jRaft';
  const idle = file.facts.pairs.find(({ key }) => key.startsWith(begin) && file.given(key) !== undefined);
  if (idle === undefined) return [];
  return [
    diagnosticAt('kernel', file, idle.key, `${idle.key} is set, but controllerType is ${file.text('controllerType')}`),
  ];
}

const deletesTopics = 'deleteTopicWithBrokerRegistration';

/** A NameServer with this key takes each registration for the broker's whole list of topics. */
function partialRegistrationDiagnostics({ namesrvs, brokers }: Deployment): Diagnostic[] {
  const namesrv = namesrvs.find((file) => file.flag(deletesTopics));
  if (namesrv === undefined) return [];
  const beside = `${namesrv.path} has ${deletesTopics} = true`;
  const split = 'enableSplitRegistration';
  const single = 'enableSingleTopicRegister';
  return brokers.flatMap((file) => [
    ...(file.flag(split) ? [diagnosticAt('split-registration', file, split, `${split} = true, and ${beside}`)] : []),
    ...(file.flag(single) ? [] : [diagnosticAt('single-topic', file, single, `${single} is not true, but ${beside}`)]),
  ]);
}

const conversion = 'you have converted the store of every broker in the group (see docs/leave-dledger.md).';

export const rule: Rule = {
  title: 'Mutually exclusive options are not combined',
  cases: {
    'two-modes': {
      severity: 'error',
      harm: 'start',
      finds: 'controller mode and the DLedger commit log',
      consequence: 'The broker exits at start with code 252.',
      remedy: `Check whether the store has a DLedger folder, such as dledger-n0. If so, remove enableControllerMode until ${conversion} If not, remove enableDLegerCommitLog.`,
      requirement: 'CTL-UPG-05',
      reason: 'Controller mode cannot read a DLedger store that has not been converted.',
      proof: 'the process exits immediately: MODES_EXCLUSIVE in docs/reference/error-codes.md',
    },
    'acting-master': {
      severity: 'warning',
      finds: 'controller mode and enableSlaveActingMaster',
      consequence:
        'Brokers send heartbeats twice, and a slave may act as master while the controllers elect another one.',
      remedy: 'Remove enableSlaveActingMaster.',
      requirement: 'CTL-PAR-06',
      reason: 'Acting masters and controllers are alternative ways to handle the failure of a master.',
      proof: { scenario: 'in-sync-replicas-time-out' },
    },
    'dledger-store': {
      severity: 'error',
      harm: 'data',
      finds: 'controller mode on a store with a DLedger commit log',
      consequence:
        'The broker starts without an error, but its messages are missing: they remain in a folder that it does not read.',
      remedy: `Check the other members: the whole group must stay in DLedger mode until ${conversion}`,
      requirement: 'CTL-UPG-05',
      reason: 'Controller mode cannot read a DLedger store that has not been converted.',
      proof: { scenario: 'dledger-in-place-forced' },
    },
    'split-registration': {
      severity: 'warning',
      finds: 'enableSplitRegistration with a NameServer that has deleteTopicWithBrokerRegistration',
      consequence:
        'Once a broker has more topics than splitRegistrationSize, 800 by default, each part of its registration deletes the routes of the other parts.',
      remedy: markAdviceFromSource(
        `Remove enableSplitRegistration from the brokers, or ${deletesTopics} from the NameServers.`,
      ),
      reason: 'Such a NameServer deletes the routes of the topics that a registration does not name.',
      proof: 'no scenario combines these keys',
    },
    'single-topic': {
      severity: 'warning',
      finds: 'deleteTopicWithBrokerRegistration without enableSingleTopicRegister on the brokers',
      consequence:
        "Creating or changing a topic deletes the routes of the broker's other topics, until its next full registration.",
      remedy: markAdviceFromSource(
        `Set enableSingleTopicRegister = true on brokers of 5.1.4 or later, or remove ${deletesTopics} from the NameServers.`,
      ),
      link: 'https://github.com/apache/rocketmq/issues/7884',
      reason: 'Without that key, a broker announces a new topic in a registration that names only this topic.',
      proof: 'no scenario combines these keys',
    },
    kernel: {
      severity: 'warning',
      harm: 'misled',
      finds: 'settings of a Raft implementation that controllerType does not select',
      consequence:
        'They have no effect: the controller runs the implementation that controllerType selects, with its defaults.',
      remedy:
        "Check which implementation wrote the controllers' data: with a different controllerType, they start without it. Then remove the settings of the other implementation.",
      requirement: 'CTL-CFG-11',
      proof: { scenario: 'controller-default/controllerType' },
    },
  },
  check: (deployment) => [
    ...deployment.brokers.flatMap(broker),
    ...deployment.controllers.flatMap(unusedRaftKeyDiagnostics),
    ...partialRegistrationDiagnostics(deployment),
  ],
};
