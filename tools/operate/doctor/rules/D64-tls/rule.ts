import { tlsFilesOf } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import type { TlsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import { tlsModeConflictDiagnostics } from './modes.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { markAdviceFromSource } from '../../../../model/known-issues/advice-basis.ts';

/** Patterns for the settings that show an intent to encrypt, the clearest first. */
const demands = [/^tls\.server\.mode=enforcing$/, /^tls\.enable=true$/, /^tls\.server\.(certPath|keyPath)=./];

/**
 * Reports all `tls.` lines of a configuration file, where they have no effect, as one finding. It is located at the
 * line that most clearly asks for encryption.
 */
function inConfiguration(file: ConfFile): Diagnostic[] {
  const lines = file.facts.pairs.filter(({ key }) => key.startsWith('tls.'));
  const demanding = demands
    .map((demand) => lines.find(({ key, value }) => demand.test(`${key}=${value.trim()}`)))
    .find((line) => line !== undefined);
  const first = demanding ?? lines[0];
  if (first === undefined) return [];
  const what = /path|password/i.test(first.key) ? first.key : `${first.key} = ${first.value.trim()}`;
  const places = lines.filter((line) => line !== first).map(({ key }) => file.place(key));
  const name = demanding === undefined ? 'idle' : 'not-encrypted';
  return [{ ...diagnosticAt(name, file, first.key, `${what} has no effect in a configuration file`), places }];
}

/** Checks `tls.properties` for settings that have no effect and for faulty certificates. */
function inOwnFile(file: TlsFile): Diagnostic[] {
  const pairOf = (key: string) => file.pairs.findLast((pair) => pair.key === key);
  const diagnostic = (name: string, key: string, text: string) => ({ case: name, file, line: pairOf(key)!.line, text });
  const option = ['tls.server.mode', 'tls.enable'].find((key) => pairOf(key) !== undefined);
  const ownKey = ['tls.server.keyPath', 'tls.server.certPath'].find((key) => pairOf(key) !== undefined);
  const needed = 'tls.server.need.client.auth';
  return [
    ...(option === undefined
      ? []
      : [diagnostic('option', option, `${option} = ${pairOf(option)!.value.trim()} has no effect in this file`)]),
    ...(ownKey === undefined || !isSettingTrue(pairOf('tls.test.mode.enable')?.value ?? true)
      ? []
      : [diagnostic('test-mode', ownKey, `${ownKey} without tls.test.mode.enable = false`)]),
    ...file.faults.map(({ key, text }) => diagnostic('certificate', key, text)),
    ...(pairOf(needed)?.value.trim().toLowerCase() === 'require' &&
    !isSettingTrue(pairOf('tls.server.authClient')?.value)
      ? [diagnostic('any-certificate', needed, `${needed} = require without tls.server.authClient = true`)]
      : []),
  ];
}

const remedy =
  'Start the process with -Dtls.server.mode=enforcing (in JAVA_OPT_EXT), and configure certificates and keys in the file named by -Dtls.config.file (/etc/rocketmq/tls.properties by default), with tls.test.mode.enable=false. Then remove the lines here.';
const reason = 'TLS is configured through Java system properties and a separate file.';
const proof = "the lab's processes run without TLS";

export const rule: Rule = {
  title: 'TLS settings are consistent, and are set where RocketMQ reads them',
  cases: {
    'not-encrypted': {
      severity: 'error',
      harm: 'open',
      finds: 'tls.server.mode, tls.enable or certificates in a configuration file',
      consequence: 'The line has no effect: the process still accepts unencrypted connections.',
      remedy,
      reason,
      proof,
    },
    idle: {
      severity: 'warning',
      harm: 'misled',
      finds: 'other tls. lines in a configuration file',
      consequence: 'The line has no effect: the process keeps the default.',
      remedy: 'Pass it to Java as a -D option, in JAVA_OPT_EXT, and remove the line.',
      reason,
      proof,
    },
    option: {
      severity: 'error',
      harm: 'open',
      finds: 'tls.server.mode or tls.enable in tls.properties',
      consequence:
        'Unless the option is also passed to Java, the mode stays permissive: servers still accept unencrypted connections.',
      remedy: "Pass it to Java as a -D option, in every process's JAVA_OPT_EXT.",
      reason: 'The file configures certificates and keys. Only system properties set the mode.',
      proof,
    },
    'test-mode': {
      severity: 'error',
      harm: 'open',
      finds: 'certificates in tls.properties without tls.test.mode.enable = false',
      consequence:
        'Test mode is the default: the process silently ignores the paths, presents a self-signed certificate, and as a client trusts every server.',
      remedy: 'Add tls.test.mode.enable=false to the file.',
      reason: 'tls.test.mode.enable is true by default.',
      proof,
    },
    'any-certificate': {
      severity: 'error',
      harm: 'open',
      finds: 'client certificates that are required but not verified',
      consequence: 'Every certificate is accepted, whoever signed it.',
      remedy: markAdviceFromSource(
        'Add tls.server.authClient=true, and list your CA certificates in tls.server.trustCertPath.',
      ),
      reason: 'tls.server.authClient is false by default.',
      proof,
    },
    certificate: {
      severity: 'error',
      finds: "a certificate that has expired, does not match its key, or is not signed by the other side's CA",
      consequence: "TLS connections fail, so the cluster's processes cannot reach each other.",
      remedy: 'Install a valid certificate with its matching key. Running processes reload it automatically.',
      reason: "Each side verifies the other's certificate if the file requires it.",
      proof,
    },
    modes: {
      severity: 'error',
      finds: 'processes in one cluster with incompatible TLS modes',
      consequence:
        'The server closes the connection without a response, so brokers cannot register or cannot reach each other.',
      remedy:
        'Give all processes the same -Dtls.server.mode, and -Dtls.enable=true if the mode is enforcing. To change a running cluster, switch all processes to permissive first.',
      reason:
        'A server that enforces TLS also uses it as a client, and one that disables TLS accepts no TLS connections.',
      proof,
    },
  },
  check: (deployment: Deployment) => [
    ...deployment.files.filter(({ role }) => role !== 'proxy').flatMap(inConfiguration),
    ...tlsFilesOf(deployment).flatMap(inOwnFile),
    ...tlsModeConflictDiagnostics(deployment),
  ],
};
