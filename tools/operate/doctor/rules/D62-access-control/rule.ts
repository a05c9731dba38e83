import { gte, lt } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, missingSettingDiagnostic, type Rule, type Diagnostic } from '../../rule.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** The first release without ACL 1.0 (`aclEnable`). `firstReleaseWithNewAcl` is the first release with ACL 2.0. */
const firstReleaseWithoutOldAcl = '5.3.3';
const firstReleaseWithNewAcl = '5.3.0';

const sampleSecret = /"(password|secretKey)"\s*:\s*"12345678"/;

const switches = ['authenticationEnabled', 'authorizationEnabled'] as const;
const providers = {
  authenticationEnabled: [
    'authenticationMetadataProvider',
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
  ],
  authorizationEnabled: [
    'authorizationMetadataProvider',
    'org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider',
  ],
} as const;

/** Whether the file sets `key` to true, whether or not the release supports it. */
function isSetToTrue(broker: ConfFile, key: string): boolean {
  return (
    broker.facts.pairs
      .findLast((pair) => pair.key === key)
      ?.value.trim()
      .toLowerCase() === 'true'
  );
}

/** Checks a proxy, which authenticates gRPC clients itself. */
function checkProxy(proxy: ConfFile): Diagnostic[] {
  if (
    lt(proxy.version, firstReleaseWithoutOldAcl) ||
    !isSetToTrue(proxy, 'enableACL') ||
    isSetToTrue(proxy, switches[0])
  )
    return [];
  return [
    diagnosticAt(
      'gone-from-proxy',
      proxy,
      'enableACL',
      `enableACL = true has no effect from ${firstReleaseWithoutOldAcl} on`,
    ),
  ];
}

function findProblems(broker: ConfFile): Diagnostic[] {
  const on = switches.filter((key) => isSetToTrue(broker, key));
  if (lt(broker.version, firstReleaseWithNewAcl)) {
    const [key] = on;
    const isProtected = isSetToTrue(broker, 'aclEnable');
    const early =
      key === undefined || isProtected ? [] : [diagnosticAt('too-early', broker, key, `${key} = true before 5.3.0`)];
    return [...early, ...ending(broker)];
  }
  if (gte(broker.version, firstReleaseWithoutOldAcl) && isSetToTrue(broker, 'aclEnable') && on.length === 0)
    return [
      diagnosticAt('gone', broker, 'aclEnable', `aclEnable = true does not enable access control in ${broker.version}`),
    ];
  return [...ending(broker), ...incomplete(broker, on), ...(on.length === 0 ? [] : knownSecrets(broker))];
}

function ending(broker: ConfFile): Diagnostic[] {
  if (
    gte(broker.version, firstReleaseWithoutOldAcl) ||
    !isSetToTrue(broker, 'aclEnable') ||
    isSetToTrue(broker, switches[0])
  )
    return [];
  return [
    diagnosticAt(
      'ends',
      broker,
      'aclEnable',
      `aclEnable = true works up to 5.3.2, but no longer enables access control from 5.3.3 on`,
    ),
  ];
}

/** Settings that create a user at startup, even if authentication is off. */
const userCreatingKeys = ['initAuthenticationUser', 'innerClientAuthenticationCredentials'];

function knownSecrets(broker: ConfFile): Diagnostic[] {
  const known = userCreatingKeys.filter((key) => sampleSecret.test(broker.given(key)?.value ?? ''));
  return known.map((key) =>
    diagnosticAt('known-secret', broker, key, `the password in ${key} is the example password from the documentation`),
  );
}

/**
 * Returns a clause that advises adding an initial user, because no user can be created once access control is on. The
 * clause is empty if the file already provides for a user.
 */
function firstUser(broker: ConfFile): string {
  if (userCreatingKeys.some((key) => broker.given(key) !== undefined) || broker.flag('migrateAuthFromV1Enabled'))
    return '';
  return ', and initAuthenticationUser = {"username":"…","password":"…"} unless the broker already has users';
}

function incomplete(broker: ConfFile, on: readonly (typeof switches)[number][]): Diagnostic[] {
  const open = on.filter((key) => broker.text(providers[key][0]) === '');
  const [first] = open;
  if (first !== undefined) {
    const keys = open.map((key) => providers[key][0]);
    const lines = open.map((key) => `"${providers[key].join(' = ')}"`).join(' and ');
    const text = `${first} = true without ${keys.join(' and ')}`;
    return [
      { ...diagnosticAt('no-provider', broker, first, text), remedy: `Add ${lines} to the file${firstUser(broker)}.` },
    ];
  }
  const maker = on.length === 0 ? userCreatingKeys.find((key) => broker.text(key).trim() !== '') : undefined;
  const [provider, local] = providers.authenticationEnabled;
  if (maker !== undefined && broker.text(provider) === '') {
    const remedy = `Add "${provider} = ${local}" and "${providers.authorizationEnabled.join(' = ')}" to the file.`;
    return [{ ...diagnosticAt('no-provider', broker, maker, `${maker} without ${provider}`), remedy }];
  }
  const user = on.length === 0 && broker.given('initAuthenticationUser') !== undefined;
  if (
    user &&
    isSettingTrue(broker.commentedOut(switches[0])?.value.trim()) &&
    broker.given(switches[0]) === undefined
  ) {
    const text = `initAuthenticationUser is set, but ${switches[0]} is not`;
    return [missingSettingDiagnostic('put-out', broker, [switches[0], 'true'], 'initAuthenticationUser', text)];
  }
  if (on.length !== 1 || on[0] !== 'authorizationEnabled') return [];
  const text = 'authorizationEnabled = true without authenticationEnabled';
  return [missingSettingDiagnostic('unchecked-names', broker, [switches[0], 'true'], on[0], text)];
}

const migration = [
  `${switches.join(' and ')} to true.`,
  ...switches.map((key) => `Set ${providers[key].join(' = ')}.`),
  'Set migrateAuthFromV1Enabled = true to import the accounts of plain_acl.yml; its allow list is not imported.',
  'If the broker has replicas, also set innerClientAuthenticationCredentials',
].join(' ');
const proof = 'no scenario has errors in these keys';

export const rule: Rule = {
  title: 'Access control is enabled with keys that the release reads',
  cases: {
    gone: {
      severity: 'error',
      harm: 'open',
      finds: 'aclEnable from 5.3.3 on, without its replacement, ACL 2.0',
      consequence:
        'The broker accepts the line but performs no access checks. It no longer reads plain_acl.yml, and logs no warning.',
      remedy: markAdviceFromSource(`Before a broker of this release starts, set ${migration}.`),
      reason: '5.3.3 and later never read aclEnable.',
      proof,
      leadsTo: ['D19/acl-enable-protects-nothing'],
    },
    'gone-from-proxy': {
      severity: 'error',
      harm: 'open',
      finds: 'enableACL on a proxy from 5.3.3 on, without its replacement, ACL 2.0',
      consequence: 'The proxy ignores the key. It does not authenticate clients, and logs no warning.',
      remedy:
        'Write "authenticationEnabled": true and "authorizationEnabled": true, with the providers org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider and ProxyAuthorizationMetadataProvider, and the brokers\' innerClientAuthenticationCredentials.',
      reason: 'The key was removed after 5.3.2.',
      proof,
    },
    ends: {
      severity: 'note',
      harm: 'advice',
      finds: 'aclEnable up to 5.3.2',
      consequence: 'After an upgrade to 5.3.3 or newer, the broker performs no access checks, and logs no warning.',
      remedy: markAdviceFromSource(`No action is needed now. In an upgrade to 5.3.3 or newer, set ${migration}.`),
      reason: '5.3.3 and later never read aclEnable.',
      proof,
    },
    'too-early': {
      severity: 'error',
      harm: 'open',
      finds: 'authenticationEnabled or authorizationEnabled before 5.3.0, without aclEnable',
      consequence:
        'This release does not recognize the key. The broker performs no access checks, and logs no warning.',
      remedy: markAdviceFromSource(
        'Set aclEnable = true, with the accounts in conf/plain_acl.yml. The keys in this file exist only from 5.3.0 on.',
      ),
      reason: 'These keys were added in 5.3.0.',
      proof,
    },
    'no-provider': {
      severity: 'error',
      harm: 'start',
      finds: 'access control or internal broker credentials without a metadata provider for users or rules',
      consequence:
        'Every request is refused: "The … MetadataProvider is not configured". With initAuthenticationUser or innerClientAuthenticationCredentials, the broker does not even start.',
      remedy: 'Set the metadata providers.',
      reason: 'The providers have no default.',
      proof,
    },
    'known-secret': {
      severity: 'warning',
      harm: 'open',
      finds:
        'initAuthenticationUser or innerClientAuthenticationCredentials with the example password from the documentation',
      consequence: 'The password is public, and this user has all permissions.',
      remedy:
        'Choose your own password, and use it on every broker in the group. An existing user keeps the old password; change it with mqadmin updateUser.',
      reason: 'The password is published.',
      proof,
    },
    'put-out': {
      severity: 'warning',
      harm: 'open',
      finds: 'an initial user, while authenticationEnabled is commented out',
      consequence: 'The broker creates the user, but does not authenticate clients.',
      remedy: 'Uncomment authenticationEnabled once every client and broker has an account.',
      reason: 'authenticationEnabled is false by default.',
      proof,
    },
    'unchecked-names': {
      severity: 'error',
      harm: 'open',
      finds: 'authorizationEnabled without authenticationEnabled',
      consequence: "Clients are not authenticated, so the users' permissions protect nothing.",
      remedy: markAdviceFromSource('Set authenticationEnabled = true and authenticationMetadataProvider too.'),
      reason: 'Permissions belong to users, and only authentication establishes the user.',
      proof,
    },
  },
  check: ({ brokers, files }) => [
    ...brokers.flatMap(findProblems),
    ...files.filter(({ role }) => role === 'proxy').flatMap(checkProxy),
  ],
};
