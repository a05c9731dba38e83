import { accessControlOf, initialUserCredentials } from '../../../../model/deployment/access-control.ts';
import { accountsFilesFor, toolsFilesOf } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { ToolsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';

const firstUser = 'initAuthenticationUser';

/**
 * Checks mqadmin's account against a broker's access control. Reports nothing if the account is an admin, or if it
 * cannot be verified.
 */
function findProblems(tools: ToolsFile, broker: ConfFile, deployment: Deployment): Diagnostic[] {
  const diagnostic = (name: string, text: string) => ({ case: name, file: tools, line: tools.line, text });
  const control = accessControlOf(broker);
  if (control === 'nothing') return [];
  const { account, damage } = tools;
  if (account === null) return [diagnostic('unsigned', damage?.why ?? 'accessKey or secretKey is missing')];
  if (control === 'users') {
    // Only the initial user can be verified. All others are in the broker's database.
    const first = initialUserCredentials(broker);
    const isOther = first?.accessKey === account.accessKey && first.secretKey !== account.secretKey;
    return isOther ? [diagnostic('unknown', `secretKey differs from the one in ${firstUser} of ${broker.path}`)] : [];
  }
  const files = accountsFilesFor(broker, deployment);
  if (files.length === 0 || files.some((file) => file.damage !== null)) return [];
  const declared = files
    .flatMap(({ accounts }) => accounts)
    .find(({ accessKey }) => accessKey?.text === account.accessKey);
  const where = `in ${files[0]!.path}`;
  if (declared === undefined) return [diagnostic('unknown', `accessKey matches no account ${where}`)];
  if (declared.secretKey?.text !== account.secretKey)
    return [diagnostic('unknown', `secretKey differs from the one ${where}`)];
  return declared.admin ? [] : [diagnostic('no-admin', `the account does not have admin: true ${where}`)];
}

const proof = 'no scenario has errors in this file';

export const rule: Rule = {
  title: "mqadmin's account has admin permissions",
  cases: {
    unsigned: {
      severity: 'warning',
      finds: 'a tools.yml without an account, or one that mqadmin cannot read',
      consequence: 'mqadmin continues without an account, and brokers refuse its requests.',
      remedy: "Put an admin's accessKey and secretKey in the file, as YAML in UTF-8.",
      reason: 'mqadmin reports the error only in its log.',
      proof,
    },
    unknown: {
      severity: 'warning',
      finds: 'an account in tools.yml that brokers do not have, or with a different secret',
      consequence: 'Brokers refuse mqadmin\'s requests with "No acl config" or "check signature failed".',
      remedy:
        'Use the same accessKey and secretKey as on the broker. Quote secrets that consist of digits, or they are read as numbers.',
      reason: 'Brokers verify the signature against their own copy of the account.',
      proof,
    },
    'no-admin': {
      severity: 'warning',
      finds: 'an account in tools.yml that is not an admin',
      consequence: 'Brokers refuse every mqadmin command that changes topics, groups or broker configuration.',
      remedy: 'Use an account with admin: true in tools.yml.',
      reason: 'These requests need an admin.',
      proof,
    },
  },
  check: (deployment) => {
    const reported = deployment.brokers.flatMap((broker) =>
      toolsFilesOf(broker, deployment).flatMap((tools) => findProblems(tools, broker, deployment)),
    );
    // Deduplicate, because brokers may share a tools.yml.
    return [...new Map(reported.map((finding) => [`${finding.file.path} ${finding.text}`, finding])).values()];
  },
};
