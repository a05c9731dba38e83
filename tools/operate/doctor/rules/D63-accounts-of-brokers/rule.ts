import {
  type AuthenticationMode,
  accessControlOf,
  signingCredentials,
  signsRequests,
} from '../../../../model/deployment/access-control.ts';
import { compileAddressPattern } from '../../../../../reference-impl/access/accounts/white-address.ts';
import { accountsFilesFor } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedMaster, isFixedSlave } from '../../../../model/deployment/fixed-roles.ts';
import { isIpAddress } from '../../../../model/deployment/host.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import type { ParsedAccountsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import { conflictingPasswordDiagnostics } from './passwords.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';

const credentials = 'innerClientAuthenticationCredentials';

function isElected(broker: ConfFile): boolean {
  return inControllerMode(broker) || broker.flag('enableDLegerCommitLog');
}

function sidesOf({ replicas }: ConfiguredGroup) {
  return {
    slaves: replicas.filter((broker) => isElected(broker) || isFixedSlave(broker)),
    masters: replicas.filter((broker) => isElected(broker) || isFixedMaster(broker)),
  };
}

/** Reports each accounts file whose allow list omits slaves that do not sign their requests. */
function refusedAddresses(deployment: Deployment): Diagnostic[] {
  const refused = new Map<ParsedAccountsFile, Set<ConfFile>>();
  for (const group of deployment.groups) {
    const { slaves, masters } = sidesOf(group);
    for (const master of masters.filter((broker) => accessControlOf(broker) === 'accounts')) {
      const files = accountsFilesFor(master, deployment);
      const [first] = files;
      if (first === undefined || files.some(({ damage }) => damage !== null)) continue;
      const out = slaves.filter((slave) => slave !== master && !signsRequests(slave) && !isOnAllowList(slave, files));
      if (out.length === 0) continue;
      const known = refused.get(first) ?? new Set();
      refused.set(first, known);
      for (const slave of out) known.add(slave);
    }
  }
  return [...refused].map(([{ path, white }, slaves]) => {
    const missing = [...slaves].map((slave) => addressOf(slave) ?? slave.facts.workload?.name ?? slave.path);
    const text = `globalWhiteRemoteAddresses ${white.entries.length === 0 ? 'is empty, but must list these brokers' : 'is missing these brokers'}: ${missing.join(', ')}`;
    const all = [...new Set(deployment.brokers.flatMap((broker) => addressOf(broker) ?? []))];
    const remedy = `List the addresses of all brokers under globalWhiteRemoteAddresses, in the file of every broker${all.length === 0 ? ', or a pattern for them, such as 10.244.*.* for pods' : `: ${all.join(', ')}`}.`;
    return { case: 'refused', file: { path }, line: white.line, text, remedy };
  });
}

/** Whether the slave is on an allow list. A slave whose address is unknown is assumed to be on any non-empty list. */
function isOnAllowList(slave: ConfFile, files: readonly ParsedAccountsFile[]): boolean {
  const entries = files.flatMap(({ white }) => white.entries);
  const address = addressOf(slave);
  if (address === null) return entries.length > 0;
  return entries.some(({ text }) => compileAddressPattern(text)?.(address) === true);
}

function addressOf(broker: ConfFile): string | null {
  const address = broker.given('brokerIP1')?.value.trim() ?? broker.facts.host ?? '';
  return isIpAddress(address) ? address : null;
}

/** Reports slaves that are not on the allow list, and sign with an account that their master does not have. */
function unknownSigners(group: ConfiguredGroup, deployment: Deployment): Diagnostic[] {
  const { slaves, masters } = sidesOf(group);
  return slaves.flatMap((slave) => {
    const signer = signingCredentials(slave);
    const refuses = (master: ConfFile) => {
      const files = accountsFilesFor(master, deployment);
      const isReadable = files.length > 0 && files.every(({ damage }) => damage === null);
      if (signer === null || !isReadable || isOnAllowList(slave, files)) return false;
      const accounts = files.flatMap((file) => file.accounts);
      return !accounts.some(
        ({ accessKey, secretKey }) => accessKey?.text === signer.accessKey && secretKey?.text === signer.secretKey,
      );
    };
    const master = masters.find(
      (master) => master !== slave && accessControlOf(master) === 'accounts' && refuses(master),
    );
    if (master === undefined) return [];
    return [diagnosticAt('unknown-account', slave, credentials, `plain_acl.yml has no account for ${credentials}`)];
  });
}

/** With ACL 2.0, reports slaves that have no credentials, or different ones than their master. */
function unsigned(group: ConfiguredGroup): Diagnostic[] {
  const { slaves, masters } = sidesOf(group);
  const checking = masters.filter((broker) => accessControlOf(broker) === 'users');
  return slaves.flatMap((slave) => {
    const master = checking.find((broker) => broker !== slave);
    if (master === undefined) return [];
    if (!signsRequests(slave))
      return [diagnosticAt('unsigned', slave, 'authenticationEnabled', `access control without ${credentials}`)];
    const isOther =
      signsRequests(master) &&
      slave.text(credentials).replaceAll(/\s/g, '') !== master.text(credentials).replaceAll(/\s/g, '');
    // Report only once for two replicas that can both be master.
    if (!isOther || (slaves.includes(master) && slaves.indexOf(master) > slaves.indexOf(slave))) return [];
    return [
      diagnosticAt('other-credentials', slave, credentials, `${credentials} differs from the value in ${master.path}`),
    ];
  });
}

/** Reports brokers without access control in a cluster where others have it. */
function unprotected({ brokers }: Deployment): Diagnostic[] {
  const byCluster = Map.groupBy(brokers, (broker) => broker.text('brokerClusterName'));
  return [...byCluster.values()].flatMap((clusterBrokers) => {
    const example = clusterBrokers.find((broker) => accessControlOf(broker) !== 'nothing');
    if (example === undefined) return [];
    const key = keyOf[accessControlOf(example)];
    // Skip brokers that enable access control with keys that have no effect. Rule D62 reports those.
    const open = clusterBrokers.filter(
      (broker) => accessControlOf(broker) === 'nothing' && !hasAccessControlLine(broker),
    );
    return open.map((broker) =>
      missingSettingDiagnostic(
        'half',
        broker,
        [key, 'true'],
        key,
        `access control is off here, but ${key} = true in ${example.path}`,
      ),
    );
  });
}

function mixed({ replicas }: ConfiguredGroup): Diagnostic[] {
  const [accounts, users] = (['accounts', 'users'] as const).map((control) =>
    replicas.find((broker) => accessControlOf(broker) === control),
  );
  if (accounts === undefined || users === undefined) return [];
  const text = `${keyOf.accounts} = true here, but ${keyOf.users} = true in ${users.path}`;
  return [diagnosticAt('mixed', accounts, keyOf.accounts, text)];
}

function withoutAccounts({ replicas }: ConfiguredGroup, deployment: Deployment): Diagnostic[] {
  const checking = replicas.filter((broker) => accessControlOf(broker) === 'accounts');
  const [example] = checking.flatMap((broker) => accountsFilesFor(broker, deployment));
  if (example === undefined) return [];
  const lacking = checking.filter((broker) => accountsFilesFor(broker, deployment).length === 0);
  return lacking.map((broker) => {
    const text = `${keyOf.accounts} = true, but no plain_acl.yml was found for this broker (another broker in its group has ${example.path})`;
    return diagnosticAt('no-accounts', broker, keyOf.accounts, text);
  });
}

const keyOf: Readonly<Record<AuthenticationMode, string>> = {
  accounts: 'aclEnable',
  users: 'authenticationEnabled',
  nothing: 'aclEnable',
};

function hasAccessControlLine({ facts: { pairs } }: ConfFile): boolean {
  return pairs.some(({ key, value }) => /^(aclEnable|auth\w+Enabled)$/.test(key) && isSettingTrue(value.trim()));
}

const proof = { scenario: 'acl-brokers-without-account' };
const copiesNothingElse =
  'The slave replicates the commit log, but not topics, consumer groups or offsets. These are missing when it takes over.';

export const rule: Rule = {
  title: 'Access control is enabled on all brokers in a group, and lets them reach each other',
  cases: {
    refused: {
      severity: 'error',
      finds: 'brokers that are not in globalWhiteRemoteAddresses of plain_acl.yml',
      consequence: `The master rejects its slave with "No accessKey is configured". ${copiesNothingElse}`,
      remedy: 'List the addresses of all brokers under globalWhiteRemoteAddresses, in the file of every broker.',
      link: 'https://github.com/apache/rocketmq/issues/3115',
      proof,
    },
    unsigned: {
      severity: 'error',
      finds: 'authenticationEnabled in a group without innerClientAuthenticationCredentials',
      consequence: `The master rejects its slave with "username cannot be null". ${copiesNothingElse}`,
      remedy: `Set ${credentials} = {"accessKey":"…","secretKey":"…"} to the same user on every broker in the group.`,
      requirement: 'CTL-ACC-03',
      proof,
    },
    'other-credentials': {
      severity: 'error',
      finds: 'brokers of one group with different innerClientAuthenticationCredentials',
      consequence: `Each broker knows only the user in its own file, so the master refuses the slave. ${copiesNothingElse}`,
      remedy: `Set the same ${credentials} on every broker in the group.`,
      reason: 'At its first start, a broker creates the user named in its own credentials, and knows no other.',
      proof,
    },
    // This is only a warning, because the password may have been changed with mqadmin since the user was created.
    'two-passwords': {
      severity: 'warning',
      finds: 'one user that two settings of a group define with different passwords',
      consequence: `On a new store, the first definition wins, and the other password is refused. If that is the one in ${credentials}, a master refuses its slave, which then gets no topics, consumer groups or offsets.`,
      remedy:
        'Write the same password in both places, or use two users. An existing user keeps the old password; change it with mqadmin updateUser.',
      reason: 'A broker creates initAuthenticationUser first, and skips a user that already exists.',
      proof: 'no scenario defines a user twice',
    },
    'unknown-account': {
      severity: 'error',
      finds: 'innerClientAuthenticationCredentials that match no account in plain_acl.yml, on brokers with aclEnable',
      consequence: `The master refuses its slave. ${copiesNothingElse}`,
      remedy: `Add the account to the plain_acl.yml of every broker, with admin: true, or list the addresses of all brokers under globalWhiteRemoteAddresses.`,
      reason: 'With aclEnable, a broker knows only the accounts in its own files.',
      proof,
    },
    mixed: {
      severity: 'error',
      finds: 'brokers of one group, some with aclEnable and some with authenticationEnabled',
      consequence:
        'Each broker has its own accounts, so clients get different permissions, or none, when another broker in the group becomes master.',
      remedy: 'Use authenticationEnabled on all brokers in the group, because aclEnable works only up to 5.3.2.',
      reason: 'Accounts in plain_acl.yml and ACL 2.0 users are stored separately.',
      proof: 'no scenario mixes them',
    },
    'no-accounts': {
      severity: 'warning',
      finds: 'a broker with aclEnable whose plain_acl.yml is missing, while others in its group have one',
      consequence: 'A broker without the file creates an empty one, and refuses every client after a failover to it.',
      remedy:
        "Check whether this broker's conf folder has plain_acl.yml. If so, pass it to the doctor; otherwise copy it there.",
      reason: 'Every broker reads its own file.',
      proof: 'no scenario leaves the file out',
    },
    half: {
      severity: 'error',
      harm: 'open',
      finds: 'a broker without access control in a cluster that has it',
      consequence:
        "This broker performs no access checks. Its topics are unprotected, and so are its group's topics while it is master.",
      remedy: 'Copy the access control settings and accounts from the other brokers.',
      reason: 'Every broker checks its own requests.',
      proof: 'no scenario leaves one broker open',
    },
  },
  check: (deployment) => [
    ...refusedAddresses(deployment),
    ...deployment.groups.flatMap((group) => [
      ...unknownSigners(group, deployment),
      ...unsigned(group),
      ...conflictingPasswordDiagnostics(group, deployment),
      ...mixed(group),
      ...withoutAccounts(group, deployment),
    ]),
    ...unprotected(deployment),
  ],
};
