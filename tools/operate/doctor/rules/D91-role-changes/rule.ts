import { accessControlOf } from '../../../../model/deployment/access-control.ts';
import { compileAddressPattern } from '../../../../../reference-impl/access/accounts/white-address.ts';
import { accountsFilesFor } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { analyzeControllerList } from '../../analysis/controller-list.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint, isIpAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** The request code with which a controller notifies a broker of its role. Controllers do not sign requests. */
const roleChange = '1008';
const lists = [
  ['authenticationEnabled', 'authenticationWhitelist'],
  ['authorizationEnabled', 'authorizationWhitelist'],
] as const;

/** For a broker with ACL 2.0, reports allow lists that lack the request code of the role change notification. */
function byCode(broker: ConfFile): Diagnostic[] {
  const lacking = lists.flatMap(([key, list]) =>
    broker.flag(key) && !codesIn(broker.text(list)).includes(roleChange) ? [list] : [],
  );
  const [first] = lacking;
  if (first === undefined) return [];
  const place = broker.given(first) === undefined ? 'authenticationEnabled' : first;
  return [
    diagnosticAt('by-code', broker, place, `request code ${roleChange} is missing from ${lacking.join(' and ')}`),
  ];
}

function codesIn(list: string): string[] {
  return list.split(',').map((code) => code.trim());
}

/** With ACL 1.0, reports controllers whose IP address is not on the allow list. */
function byAddress(broker: ConfFile, deployment: Deployment): Diagnostic[] {
  const files = accountsFilesFor(broker, deployment);
  const [file] = files;
  if (file === undefined || files.some(({ damage }) => damage !== null)) return [];
  const white = files.flatMap((file) => file.white.entries).map(({ text }) => compileAddressPattern(text));
  const { items, wanted } = analyzeControllerList(broker, deployment);
  const hosts = [...items, ...wanted].map((address) => parseEndpoint(address.trim())?.host ?? '');
  const out = [...new Set(hosts)].filter((host) => isIpAddress(host) && !white.some((lets) => lets?.(host)));
  if (out.length === 0) return [];
  const text = `globalWhiteRemoteAddresses is missing these controllers: ${out.join(', ')}`;
  return [{ case: 'by-address', file, line: file.white.line, text }];
}

const consequence =
  "The broker rejects the controller's notification of its new role. It finds out by polling, so a failover takes up to syncBrokerMetadataPeriod longer, 5 s by default.";
const reason = 'Controllers do not sign their requests.';
const proof = { scenario: 'notifications-lost' };

export const rule: Rule = {
  title: 'Brokers with access control accept role changes from controllers',
  cases: {
    'by-code': {
      severity: 'note',
      harm: 'advice',
      finds: 'authenticationEnabled in controller mode without 1008 on the allow lists',
      consequence,
      remedy: markAdviceFromSource(
        `No action is needed if that is fast enough. Otherwise set authenticationWhitelist = ${roleChange} and authorizationWhitelist = ${roleChange}, and restrict the port to brokers and controllers if you can: anyone who reaches it can then change the broker's role.`,
      ),
      reason,
      proof,
    },
    'by-address': {
      severity: 'note',
      harm: 'advice',
      finds: 'controllers that are not in globalWhiteRemoteAddresses of plain_acl.yml',
      consequence,
      remedy: 'List the addresses of all controllers under globalWhiteRemoteAddresses, in the file of every broker.',
      reason,
      proof,
    },
  },
  check: (deployment) => {
    const switching = deployment.groups.flatMap(({ replicas }) => (replicas.length > 1 ? replicas : []));
    const reported = switching.filter(inControllerMode).flatMap((broker) => {
      const control = accessControlOf(broker);
      if (control === 'users') return byCode(broker);
      return control === 'accounts' ? byAddress(broker, deployment) : [];
    });
    // Deduplicate, because brokers may share an accounts file.
    return [
      ...new Map(reported.map((finding) => [`${finding.file.path}:${finding.line} ${finding.text}`, finding])).values(),
    ];
  },
};
