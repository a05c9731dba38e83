import { t } from '../../../../base/text/language.ts';
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import type { CheckRow } from './check-row.ts';
import { addressOf, type CheckSubject } from './check-subject.ts';
import { scriptAtServerCommand } from './server-files.ts';

const users = '/^#UserName/ { listed++ } listed { if ($4 == "enable") users[$1]; next }';
/** The awk rule that collects the accessKey values of an account file. In it, \047 is the escape for a single quote. */
const accounts = String.raw`{ sub(/(^|[ \t])#.*/, ""); gsub(/["\047{},:\r]/, " "); for (i = 1; i < NF; i++) if ($i == "accessKey") accounts[$(i + 1)] }`;

/**
 * Returns the checks that compare the account files that the operator has edited with each broker's users. Both contain
 * secrets, so only a count is printed.
 */
export function accountCheckRows(subject: CheckSubject): CheckRow[] {
  return subject.members.map((member) => {
    const home = homeOf(member);
    const folder = `${home ?? '"${OLD_HOME:?}"'}/conf`;
    const files = scriptAtServerCommand(
      member,
      `cd ${folder} && find -L . '(' -path ./plain_acl.yml -o -path './acl/*.y*ml' ')' -exec grep -h accessKey {} +`,
    );
    const listUser = subject.ask(['listUser', '-b', addressOf(member)], member);
    const hint = home === null ? t` First export OLD_HOME as the folder of the old release.` : '';
    return {
      expected:
        t`${member.name} lists every account of plain_acl.yml as a user, including those that you added.` + hint,
      commands: [listUser],
      test: files && {
        sources: [files, listUser],
        rules: `${users} ${accounts}`,
        atEnd: 'for (name in accounts) if (name in users) found++; else missing++; result = (missing + 0) " missing"',
        passes: 'found && !missing',
        shows: 'result',
      },
      remedy: t`The broker has read an outdated file. Copy the current account files into the conf folder of the new release, and restart the broker. Do not upgrade another one before that.`,
    };
  });
}

/** Returns the release folder whose account files the operator edits, quoted for the shell; null if it is unknown. */
function homeOf(member: SiteMember): string | null {
  if (operationsOf(member).hostPath !== undefined) return '"${ROCKETMQ_HOME:?}"';
  const home = platformOfMember(member)?.oldHome ?? null;
  return home === null ? null : shellQuotedPath(home);
}
