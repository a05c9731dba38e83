import { gte } from 'semver';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { adviceFor, serversChangingRelease, runningRelease } from '../../releases/advice.ts';
import { adviceText } from '../../releases/advice-text.ts';
import { hazardChangesFromCurrent } from '../../releases/hazard-changes.ts';
import { harmsWithoutCoincidence } from '../../releases/severity.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { issueCases, knownIssueDiagnostics } from './issues.ts';

/** The first release whose controllers identify brokers by id instead of by address. */
const firstReleaseWithBrokerIds = '5.1.1';

function pairs({ controllerModeBrokers, controllers, namesrvs }: Deployment): Diagnostic[] {
  const broker = controllerModeBrokers[0];
  if (broker === undefined) return [];
  if (controllers.length === 0) {
    if (namesrvs.length === 0) return [];
    const isOld = namesrvs.every(({ release }) => release === 'old');
    const text = `controller mode is enabled, but none of these files defines a controller: ${namesrvs.map(({ path }) => path).join(', ')}`;
    return [diagnosticAt(isOld ? 'old-namesrv' : 'no-controller', broker, 'enableControllerMode', text)];
  }
  const newer = controllers.find(({ version }) => gte(version, firstReleaseWithBrokerIds));
  const older = controllers.find(({ version }) => !gte(version, firstReleaseWithBrokerIds));
  return controllerModeBrokers.flatMap((file) => {
    const isNew = gte(file.version, firstReleaseWithBrokerIds);
    const odd = isNew ? older : newer;
    if (odd === undefined) return [];
    const text = `the broker runs ${file.version}, but the controller in ${odd.path} runs ${odd.version}`;
    return [diagnosticAt(isNew ? 'new-broker' : 'old-broker', file, 'enableControllerMode', text)];
  });
}

function mixedControllers({ controllerGroups }: Deployment): Diagnostic[] {
  return controllerGroups.flatMap((files) => {
    const [older, newer] = [false, true].map((side) =>
      files.find(({ version }) => gte(version, firstReleaseWithBrokerIds) === side),
    );
    if (older === undefined || newer === undefined) return [];
    const text = `this controller runs ${older.version}, but the one in ${newer.path} runs ${newer.version}`;
    return [diagnosticAt('mixed-controllers', older, 'controllerDLegerPeers', text)];
  });
}

/**
 * Reports controller and proxy files that are assigned a release before 5.0.0, which has no such programs. All other
 * findings about those files would be false.
 */
function missingPrograms({ files }: Deployment): Diagnostic[] {
  return files
    .filter(
      ({ role, release, facts }) => /^(controller|proxy)$/.test(role) && release === 'old' && facts.workload == null,
    )
    .map((file) =>
      Object.assign(
        diagnosticAt('no-such-server', file, '', `${file.version} has no ${file.role}: it was added in 5.0.0`),
        {
          remedy: `Specify the release that will run it, such as --version ${file.version} ${file.role}=5.3.3.`,
        },
      ),
    );
}

/** Reports each upgrade named by the user that adds a hazard which can occur without rare timing. */
function hazardousUpgrades(deployment: Deployment): Diagnostic[] {
  const from = runningRelease(deployment);
  if (from === null) return [];
  return [...Map.groupBy(serversChangingRelease(deployment), ({ version }) => version)].flatMap(([version, [file]]) => {
    const advice = adviceFor(deployment, from, undefined, version);
    if (
      advice?.target.version !== version ||
      !hazardChangesFromCurrent(advice.target).added.some(harmsWithoutCoincidence)
    )
      return [];
    const text = `the change from ${from} to ${version} adds a grave hazard`;
    return [{ ...diagnosticAt('advised-against', file!, '', text), remedy: adviceText(advice) }];
  });
}

export const rule: Rule = {
  title: 'Releases work together, and have no known issue that affects this configuration',
  cases: {
    'old-namesrv': {
      severity: 'error',
      harm: 'start',
      finds: 'controller mode with 4.9 NameServers and no controller',
      consequence: 'The brokers run and print "boot success", but never come online.',
      remedy: 'Run standalone controllers and list them in controllerAddr (and pass their files to the doctor).',
      requirement: 'CTL-CMP-05',
      proof: { scenario: 'table-no-controller/old-namesrv' },
    },
    'no-controller': {
      severity: 'error',
      harm: 'start',
      finds: 'controller mode without any controller, embedded or standalone',
      consequence: 'The brokers run and print "boot success", but never come online.',
      remedy: 'Set enableControllerInNamesrv, or run standalone controllers (and pass their files to the doctor).',
      requirement: 'CTL-CMP-08',
      proof: { scenario: 'table-no-controller/new-namesrv-without-controller' },
    },
    'old-broker': {
      severity: 'error',
      finds: 'a broker up to 5.1.0 under a controller from 5.1.1 on',
      consequence: 'The broker keeps its current role forever, and does not come online after a restart.',
      remedy:
        'Check the whole upgrade before you start: controllers and brokers must move to 5.1.1 or later together, and the old and new on-disk formats are incompatible. The rehearse command tests it on copies.',
      requirement: 'CTL-CMP-18',
      proof: 'the protocol of 5.0.0 and 5.1.0 is not implemented in the reference server',
    },
    'new-broker': {
      severity: 'error',
      harm: 'start',
      finds: 'a broker from 5.1.1 on under a controller up to 5.1.0',
      consequence: 'The broker does not come online.',
      remedy:
        'Check the whole upgrade before you start: controllers and brokers must move to 5.1.1 or later together, and the old and new on-disk formats are incompatible. The rehearse command tests it on copies.',
      requirement: 'CTL-CMP-19',
      proof: 'the protocol of 5.0.0 and 5.1.0 is not implemented in the reference server',
    },
    'mixed-controllers': {
      severity: 'error',
      harm: 'data',
      finds: 'one controller group with members from before 5.1.1 and from 5.1.1 on',
      consequence: "They write different formats to their shared log, and cannot read each other's entries.",
      remedy:
        "Check the whole upgrade before you start: all controllers must be upgraded at the same time, and the brokers' epochs depend on the old controllers' data. The rehearse command tests it on copies.",
      requirement: 'CTL-UPG-09',
      reason: "The format of the controllers' log changed in 5.1.1.",
      proof: 'the protocol of 5.0.0 and 5.1.0 is not implemented in the reference server',
    },
    'no-such-server': {
      severity: 'error',
      harm: 'start',
      finds: 'a controller or proxy file, with a release before 5.0.0',
      consequence: 'The file was not checked.',
      remedy: 'Specify the release that will run it, such as --version controller=5.3.3.',
      reason: 'Controllers and proxies were added in 5.0.0.',
      proof: 'a release before 5.0.0 has no such program to start',
      hidesFile: true,
    },
    'advised-against': {
      severity: 'warning',
      harm: 'release',
      finds: 'an upgrade that adds a grave hazard',
      consequence: 'The new release has an issue that yours lacks, and that needs no coincidence.',
      remedy: 'Compare the hazards of the releases with the releases command.',
      reason: 'The rehearse command names the same hazards.',
      proof: 'each issue names its own scenario',
    },
    ...issueCases,
  },
  check: (deployment) => [
    ...missingPrograms(deployment),
    ...pairs(deployment),
    ...mixedControllers(deployment),
    ...hazardousUpgrades(deployment),
    ...knownIssueDiagnostics(deployment),
  ],
};
