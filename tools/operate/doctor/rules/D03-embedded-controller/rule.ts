import { ownAddress } from '../../../../model/deployment/controllers.ts';
import { hasEmbeddedController } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint } from '../../../../model/deployment/host.ts';
import { listeningPortsOf } from '../../../../model/deployment/ports.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule } from '../../rule.ts';
import { findRaftMembershipError } from '../../analysis/wrong-members.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

const mode = 'enableControllerInNamesrv';

const memberKeys = [
  'controllerDLegerPeers',
  'controllerDLegerSelfId',
  'controllerDLegerGroup',
  'jRaftInitConf',
  'jRaftServerId',
];

export const rule: Rule = {
  title: 'An embedded controller has its own port, and is in its own peer list',
  cases: {
    members: {
      severity: 'error',
      finds: 'an embedded controller that is not in its own peer list',
      consequence: 'The whole process exits at start with code 255.',
      remedy:
        'Make sure that controllerDLegerPeers lists this controller, and that controllerDLegerSelfId is its id in that list. If this NameServer needs no controller, turn enableControllerInNamesrv off.',
      requirement: 'CTL-CFG-04',
      proof: { scenario: 'controller-unknown-self-id' },
    },
    port: {
      severity: 'error',
      finds: 'an embedded controller on the port of its NameServer',
      consequence: 'The port is used twice: the whole process, including the NameServer, exits with code 255.',
      remedy: 'Give the controller a separate port, such as 9878, in every peer list and in controllerAddr.',
      requirement: 'CTL-DEP-01',
      reason: 'A NameServer and its embedded controller listen on separate ports.',
      proof: { scenario: 'embedded-controller' },
    },
    off: {
      severity: 'warning',
      finds: 'controller settings in a NameServer without an embedded controller',
      consequence: 'No controller starts, so brokers that need it do not come online.',
      remedy: markAdviceFromSource('Set enableControllerInNamesrv = true, or remove the settings.'),
      requirement: 'CTL-CFG-01',
      proof: { scenario: 'namesrv-default' },
    },
  },
  check: ({ namesrvs }) =>
    namesrvs.flatMap((file) => {
      const set = memberKeys.find((key) => file.given(key) !== undefined);
      if (!hasEmbeddedController(file)) {
        return set === undefined
          ? []
          : [missingSettingDiagnostic('off', file, [mode, 'true'], set, `${set} is set, but ${mode} is not true`)];
      }
      const wrong = findRaftMembershipError(file);
      if (wrong !== null)
        return [{ ...diagnosticAt('members', file, wrong.key, wrong.text, wrong.part), lacks: wrong.lacks }];
      const endpoint = parseEndpoint(ownAddress(file) ?? '');
      const routes = listeningPortsOf(file)[0]!.port;
      if (endpoint?.port !== routes) return [];
      return [
        diagnosticAt('port', file, 'controllerDLegerPeers', `controller and NameServer both listen on ${routes}`),
      ];
    }),
};
