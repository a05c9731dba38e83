import { gte, lt } from 'semver';
import { accessControlOf, isCoercedByYaml } from '../../../../model/deployment/access-control.ts';
import { matchesAllHosts } from '../../../../../reference-impl/access/accounts/white-address.ts';
import { accountsFilesFor } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { ParsedAccountsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';

/** The first release that reads unquoted secrets literally, and rejects unknown keys. */
const strictSince = '5.1.1';
/** The secret in every distribution's sample file. */
const samples = new Set(['12345678']);

function findProblems(file: ParsedAccountsFile, readers: readonly ConfFile[]): Diagnostic[] {
  const diagnostic = (name: string, line: number, text: string) => ({ case: name, file, line, text });
  const isStrict = readers.some(({ version }) => gte(version, strictSince));
  const damage = file.damage ?? (isStrict ? file.strictDamage : null);
  if (damage !== null) return [diagnostic('damaged', damage.line, damage.why)];
  const keys = file.accounts.flatMap(({ accessKey, secretKey }) => Object.entries({ accessKey, secretKey }));
  const open = file.white.entries.find(({ text }) => matchesAllHosts(text));
  const isOld = readers.some(({ version }) => lt(version, strictSince));
  return [
    ...file.illegal.map(({ kind, line, why }) => diagnostic(kind, line, why)),
    ...(open === undefined
      ? []
      : [diagnostic('everybody', open.line, `${open.text} in globalWhiteRemoteAddresses matches every address`)]),
    ...file.idle.map(({ line, why }) => diagnostic('twice', line, why)),
    ...keys.flatMap(([name, word]) => {
      if (word === null) return [];
      if (name === 'secretKey' && samples.has(word.text))
        return [diagnostic('sample', word.line, 'secretKey is the one from the sample file')];
      return isOld && isCoercedByYaml(word)
        ? [diagnostic('number', word.line, `${name} without quotes is read as a number`)]
        : [];
    }),
  ];
}

function differing(deployment: Deployment): Diagnostic[] {
  return deployment.groups.flatMap(({ replicas }) => {
    const [first, ...others] = replicas
      .filter((broker) => accessControlOf(broker) === 'accounts')
      .map((broker) => accountsFilesFor(broker, deployment))
      .filter((files) => files.length > 0 && files.every(({ damage }) => damage === null));
    if (first === undefined) return [];
    const other = others.find((files) => contentOf(files) !== contentOf(first));
    if (other === undefined) return [];
    const text = `accounts differ from those in ${first[0]!.path}, which belongs to the same group`;
    return [{ case: 'differs', file: other[0]!, line: other[0]!.accounts[0]?.line ?? 1, text }];
  });
}

function contentOf(files: readonly ParsedAccountsFile[]): string {
  return files
    .flatMap(({ accounts }) => accounts.map(({ all }) => all))
    .sort()
    .join('\n');
}

const proof = 'no scenario has errors in this file';
const notStarting =
  'The broker does not start. The error that it prints, a ClassCastException in AccessValidator, is misleading.';

export const rule: Rule = {
  title: 'The accounts of plain_acl.yml are valid, secret, and the same on all brokers of a group',
  cases: {
    damaged: {
      severity: 'error',
      harm: 'start',
      finds: 'a plain_acl.yml that brokers cannot read',
      consequence: notStarting,
      remedy:
        'Correct the line. The file has to be YAML in UTF-8, with spaces instead of tabs, and a dash before each list item.',
      reason: 'A broker with aclEnable = true reads the file at start.',
      proof,
    },
    'short-key': {
      severity: 'error',
      harm: 'start',
      finds: 'an accessKey or a secretKey of 6 characters or fewer',
      consequence: notStarting,
      remedy: 'Use more than 6 characters, here and in the clients.',
      link: 'https://github.com/apache/rocketmq/issues/1379',
      proof,
    },
    'bad-address': {
      severity: 'error',
      harm: 'start',
      finds: 'an allow list entry in a form that RocketMQ does not accept, such as a host name or 10.0.0.0/24',
      consequence: notStarting,
      remedy: 'Write addresses as 10.0.0.5, 10.0.0.*, 10.0.0.5-9 or 10.0.0.{5,7}.',
      reason: 'RocketMQ uses its own address patterns, and does not accept host names.',
      proof,
    },
    everybody: {
      severity: 'error',
      harm: 'open',
      finds: 'a global allow list entry that matches every address',
      consequence: 'The broker does not authenticate clients, so accounts and their permissions have no effect.',
      remedy: "List only the brokers' addresses, and create accounts for clients.",
      reason: 'Addresses on that list need no account.',
      proof,
    },
    twice: {
      severity: 'warning',
      finds: 'a duplicate key or account',
      consequence: 'One of the two is silently ignored, so its accounts or permissions are missing.',
      remedy: 'Merge them into one.',
      reason: 'With duplicate keys, the last one takes effect; with duplicate accounts, the first.',
      proof,
    },
    sample: {
      severity: 'warning',
      harm: 'open',
      finds: 'a secretKey that was never changed from the sample file',
      consequence: 'The secret is public, so the account protects nothing.',
      remedy: 'Choose your own secret, and set it here and in the clients.',
      reason: 'The sample file is part of every distribution.',
      proof,
    },
    number: {
      severity: 'warning',
      finds: 'an unquoted accessKey or secretKey that releases before 5.1.1 read as a number or a date',
      consequence:
        'The broker uses the number\'s value, not the digits as written, so clients are refused with "Check signature failed" or "No acl config".',
      remedy: 'Put the value in quotes.',
      reason: 'YAML has several number formats, such as octal numbers that begin with 0.',
      proof,
    },
    differs: {
      severity: 'warning',
      finds: 'brokers of one group with different accounts',
      consequence:
        'After a failover, the other broker refuses clients that this one accepts, or accepts clients that this one refuses.',
      remedy: 'Use the same file on all brokers in the group.',
      reason: 'Every broker reads its own file.',
      proof,
    },
  },
  check: (deployment) => {
    const readers = new Map<ParsedAccountsFile, ConfFile[]>();
    for (const broker of deployment.brokers.filter((broker) => accessControlOf(broker) === 'accounts'))
      for (const file of accountsFilesFor(broker, deployment)) {
        const fileReaders = readers.get(file);
        if (fileReaders === undefined) readers.set(file, [broker]);
        else fileReaders.push(broker);
      }
    return [
      ...[...readers].flatMap(([file, fileReaders]) => findProblems(file, fileReaders)),
      ...differing(deployment),
    ];
  },
};
