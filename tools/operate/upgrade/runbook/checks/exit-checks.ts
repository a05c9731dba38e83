// The check that a server has exited. No query of the server can decide it, because a server closes its ports before it
// exits.
import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { serverProcessPattern } from '../../../../lab/upgrade/instructions/exit-wait.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { ServerState } from '../../../../lab/upgrade/instructions/operations.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import { effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';
import { stepsOnMember } from '../../plan/steps-on.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { hasEmbeddedProxy } from '../warnings/unprotected-proxies.ts';
import type { CheckRow } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { awkString, type OutputTest } from './output-test.ts';

export function exitCheckRow(member: SiteMember, subject: CheckSubject): CheckRow {
  const test = exitTest(member, subject);
  const exited = t`The process or container of ${member.labels.name ?? member.name} has exited.`;
  const limit = platformOfMember(member)?.stopLimit;
  if (limit === undefined)
    return {
      expected: exited,
      test,
      remedy: t`Keep waiting as long as the server still writes to its log file. Do not use kill -9.`,
    };
  // With `--enable-proxy`, the shutdown hook is that of ProxyStartup, which logs no last line.
  const withProxy = hasEmbeddedProxy(subject.files.serverOf?.(member) ?? null);
  const sign = withProxy ? t`removes the file abort from the store` : t`logs "Shutdown hook over" in broker.log`;
  const clean = member.role === 'broker' ? t` A clean shutdown ${sign}.` : '';
  return {
    expected: t`${exited} It is killed if it takes more than ${limit.seconds} s (${limit.setting}).${clean}`,
    test,
    remedy: t`Keep waiting if that limit has not passed. If it was killed, start it on the same release so that it recovers its data. Then raise the limit, and repeat the step.`,
  };
}

/**
 * Returns the test that a server's process or container has exited; undefined if the files do not show how the server
 * runs.
 */
function exitTest(member: SiteMember, subject: CheckSubject): OutputTest | undefined {
  const platform = platformOfMember(member);
  // Only a controller that is moved out of a NameServer has no platform. It has no files yet, and is the only
  // controller on its host.
  if (platform === null) return processTest(member, [], subject);
  if (platform.neighbours !== undefined) return processTest(member, platform.neighbours, subject);
  const remains = platform.remains?.(stateAtStop(member, subject));
  if (remains === undefined) return undefined;
  const { listing, line } = remains;
  const pattern = line === undefined ? 'NF' : `$0 == ${awkString(line)}`;
  return {
    sources: [{ ...listing, readOnly: true }],
    needsSuccess: true,
    rules: `${pattern} { left++ }`,
    passes: '!left',
  };
}

/**
 * Returns a server's state at the step that stops it. How a pod is stopped depends on that step, which can come before
 * the step being checked.
 */
function stateAtStop(member: SiteMember, subject: CheckSubject): ServerState {
  const { step, files } = subject;
  const earlierStop = stepsOnMember(files.script, member).findLast(
    ({ number, effects }) => number < step.number && effects.process === 'stops',
  );
  const stop = effectsOf(step.action).process === 'stops' ? step : (earlierStop ?? step);
  return { isSwitched: subject.stateOf(member).isSwitched, isWholeGroup: !stop.isRolling };
}

/**
 * Returns the test that a server's process has exited, based on `ps`. The process is distinguished from others of its
 * role by its configuration file or, if its start files name none, by counting the processes.
 */
function processTest(member: SiteMember, neighbourNames: readonly string[], subject: CheckSubject): OutputTest {
  const sources = [command(operationsOf(member).host, ['ps', 'axww'], { readOnly: true })];
  const ofRole = `/${serverProcessPattern(member.role)}/`;
  const neighbours = subject.files.members.filter(({ name }) => neighbourNames.includes(name));
  const confOf = (server: SiteMember) =>
    platformOfMember(server)?.conf(subject.stateOf(server).isSwitched).pathOnHost ?? null;
  const names = [member, ...neighbours].map(confOf).map((file) => file && path.posix.basename(file));
  const [name, ...otherNames] = names;
  // The start script may give the path in another form, so only the file's name is compared.
  if (neighbours.length > 0 && name && !otherNames.some((other) => other?.endsWith(name)))
    return { sources, rules: `${ofRole} && index($0 " ", ${awkString(`${name} `)}) { left++ }`, passes: 'NR && !left' };
  const running = neighbours.filter((neighbour) => subject.runs(neighbour)).length;
  return { sources, rules: `${ofRole} { left++ }`, passes: `NR && left <= ${running}` };
}
