import { gte } from 'semver';
import {
  accessControlOf,
  type Credentials,
  initialUserCredentials,
  signingCredentials,
  firstReleaseWithAcl2,
} from '../../../../model/deployment/access-control.ts';
import { matchesAllHosts, compileAddressPattern } from '../../../../../reference-impl/access/accounts/white-address.ts';
import { accountsFilesFor, toolsFilesOf } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

const key = 'enableAclRpcHookForClusterMode';
const credentials = 'innerClientAuthenticationCredentials';

/** Checks that a proxy can authenticate to a broker with access control. */
function findProblems(proxy: ConfFile, broker: ConfFile, deployment: Deployment): Diagnostic[] {
  const isByFile = accessControlOf(broker) === 'accounts';
  if (isByFile && isWhitelisted(proxy, broker, deployment)) return [];
  const whose = isByFile ? 'an account from plain_acl.yml that has admin: true' : 'a user that exists on the brokers';
  const account = gte(proxy.version, firstReleaseWithAcl2)
    ? `set "${credentials}": "{\\"accessKey\\":\\"…\\",\\"secretKey\\":\\"…\\"}" for ${whose}`
    : `put the accessKey and secretKey of ${whose} in its conf/tools.yml`;
  const remedy = proxy.keys.has(key)
    ? `Set "${key}": true in the proxy's configuration file, and ${account}.`
    : "List the proxy's address under globalWhiteRemoteAddresses in the plain_acl.yml of every broker, because this release of the proxy cannot use an account.";
  if (!proxy.flag(key)) {
    const control = isByFile ? 'aclEnable' : 'authenticationEnabled';
    return [
      {
        ...diagnosticAt(
          'unsigned',
          proxy,
          key,
          `"${key}" is not true, but the brokers authenticate clients (${control})`,
        ),
        remedy,
      },
    ];
  }
  const signer = signingCredentials(proxy) ?? toolsFilesOf(proxy, deployment)[0]?.account ?? null;
  if (signer !== null) return areCredentialsRejected(signer, broker, deployment) ? [unknown(proxy, broker)] : [];
  // Report nothing if no ACL file of the proxy was passed to the doctor: the proxy may have an account in a tools.yml
  // that the doctor has not seen.
  if (isByFile && toolsFilesOf(proxy, deployment).length === 0 && accountsFilesFor(proxy, deployment).length === 0)
    return [];
  return [
    {
      ...diagnosticAt('no-account', proxy, key, `"${key}" is true, but the proxy has no account to sign requests with`),
      remedy,
    },
  ];
}

function isWhitelisted(proxy: ConfFile, broker: ConfFile, deployment: Deployment): boolean {
  const host = deployment.hostOf(proxy);
  const beside = deployment.hostOf(broker) ?? '';
  const entries = accountsFilesFor(broker, deployment).flatMap(({ white }) => white.entries);
  return entries.some(({ text }) => {
    if (matchesAllHosts(text)) return true;
    // A proxy with an unknown host is assumed to be in the broker's subnet.
    return compileAddressPattern(text)?.(host ?? beside) === true && (host !== null || text.includes('*'));
  });
}

/**
 * Whether the broker is certain to reject these credentials. With ACL 2.0, only the users that the broker's
 * configuration file names can be checked.
 */
function areCredentialsRejected(signer: Credentials, broker: ConfFile, deployment: Deployment): boolean {
  if (accessControlOf(broker) === 'users') {
    const knownAccount = [signingCredentials(broker), initialUserCredentials(broker)].find(
      (account) => account?.accessKey === signer.accessKey,
    );
    return knownAccount != null && knownAccount.secretKey !== signer.secretKey;
  }
  const accounts = accountsFilesFor(broker, deployment).flatMap((file) => file.accounts);
  const isOwn = ({ accessKey, secretKey }: (typeof accounts)[number]) =>
    accessKey?.text === signer.accessKey && secretKey?.text === signer.secretKey;
  return accounts.length > 0 && !accounts.some(isOwn);
}

function unknown(proxy: ConfFile, broker: ConfFile): Diagnostic {
  const where = proxy.given(credentials) === undefined ? key : credentials;
  return diagnosticAt('unknown', proxy, where, `the proxy's account is not one that ${broker.path} accepts`);
}

const refused = {
  severity: 'error',
  harm: 'start',
  link: 'https://github.com/apache/rocketmq/issues/9958',
  proof: 'no scenario gives a proxy these settings',
} as const;
const exits = 'exits with code 1: "create system broadcast topic DefaultHeartBeatSyncerTopic failed".';

export const rule: Rule = {
  title: 'A proxy signs its requests to brokers that have access control',
  cases: {
    unsigned: {
      ...refused,
      finds:
        'a proxy without enableAclRpcHookForClusterMode in front of brokers with aclEnable or authenticationEnabled',
      consequence: `The proxy sends its own requests without an account. The brokers refuse them, and the proxy ${exits}`,
      remedy: `Set "${key}": true in the proxy's configuration file, with an account that exists on the brokers.`,
    },
    'no-account': {
      ...refused,
      finds: 'a proxy with enableAclRpcHookForClusterMode and without an account',
      consequence: `The proxy has no credentials to sign with. The brokers refuse its requests, and it ${exits}`,
      remedy: 'Specify an account that exists on the brokers.',
    },
    unknown: {
      ...refused,
      finds: 'a proxy that signs with an account, or a secret, that brokers do not have',
      consequence: `The brokers refuse the proxy's requests, and it ${exits}`,
      remedy: 'Use the same accessKey and secretKey as on the brokers.',
    },
  },
  check: (deployment) => {
    const checking = deployment.brokers.find((broker) => accessControlOf(broker) !== 'nothing');
    if (checking === undefined) return [];
    const proxies = deployment.files.filter(({ role }) => role === 'proxy');
    // A proxy embedded in a broker needs no account.
    const apart = proxies.filter(
      (proxy) => proxy.text('proxyMode') !== 'LOCAL' && proxy.facts.workload?.role !== 'broker',
    );
    return apart.flatMap((proxy) => findProblems(proxy, checking, deployment));
  },
};
