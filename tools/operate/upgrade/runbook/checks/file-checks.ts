// The checks of a server's configuration and store.
import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import type { CheckRowBuilders } from './check-row.ts';
import type { CheckSubject } from './check-subject.ts';
import { awkString, type OutputTest } from './output-test.ts';
import { scriptInStoreCommand, stripCarriageReturnAwkRule } from './server-files.ts';

export const fileChecks = {
  'read from slaves': (subject) =>
    subject.groups
      .flatMap((group) => subject.running(group).filter((replica) => replica !== subject.fixedMaster(group)))
      .filter((slave) => subject.stateOf(slave).target.release === 'new')
      .map((slave) => ({
        expected: t`The configuration of ${slave.name} has slaveReadEnable=true.`,
        test: settingTest(slave, 'slaveReadEnable', true, subject),
        remedy: t`Set it, and restart the slave.`,
      })),
  'no learner': (subject) =>
    subject.members.map((member) => ({
      expected: t`The configuration of ${member.name} does not have asyncLearner=true.`,
      test: settingTest(member, 'asyncLearner', false, subject),
    })),
  'log empty': (subject) =>
    subject.members.map((member) => ({
      expected: t`The folder commitlog in the store of ${member.name} is empty.`,
      test: storeTest(member, String.raw`/\/commitlog\/./`, '!found', subject),
    })),
  'data in DLedger form': (subject) =>
    subject.members.map((member) => ({
      expected: t`The store of ${member.name} has a folder dledger-… with files in data.`,
      test: storeTest(member, String.raw`/\/dledger-[^\/]*\/data\/./`, 'found', subject),
    })),
  'no DLedger data': (subject) =>
    subject.members.map((member) => ({
      expected: t`The store of ${member.name} has no folder dledger-….`,
      test: storeTest(member, String.raw`/\/dledger-[^\/]*\/data$/`, '!found', subject),
    })),
  'no epoch file': (subject) =>
    subject.members.map((member) => ({
      expected: t`The store of ${member.name} has neither epochFileCheckpoint nor epochFileCheckpoint.bak.`,
      test: storeTest(member, String.raw`/\/epochFileCheckpoint(\.bak)?$/`, '!found', subject),
    })),
} satisfies CheckRowBuilders;

/** Returns the test that a boolean setting, which is false by default, has the value `isOn`. */
function settingTest(member: SiteMember, key: string, isOn: boolean, subject: CheckSubject): OutputTest {
  const operations = operationsOf(member);
  const { file, within, pathOnHost } = operations.conf(subject.stateOf(member).isSwitched);
  const hasFile = subject.files.serverOf?.(member)?.hasFile ?? true;
  if ((within !== null || !hasFile) && subject.runs(member))
    return {
      sources: [subject.settings(member)],
      rules: `$1 == "${key}" { value = $3 }`,
      passes: `value == "${isOn}"`,
    };
  // A Kubernetes manifest is not on any host, so name it by the path that the user gave, as the commands of the steps
  // do.
  const isManifest = within !== null && subject.files.serverOf?.(member)?.container?.workload.pods !== undefined;
  const known = isManifest ? file : pathOnHost;
  const place = known === null ? { beside: file } : {};
  const cat = command(operations.host, ['cat', known ?? `./${path.basename(file)}`], { ...place, readOnly: true });
  if (within !== null) return { sources: [cat], ...embeddedSettingTest(key, isOn, isManifest ? within : null) };
  return {
    sources: [cat],
    rules: String.raw`sub(/^[ \t]*${key}[ \t=:]+/, "") { sub(/\r$/, ""); value = tolower($0) }`,
    passes: isOn ? 'value == "true"' : 'NR && value != "true"',
  };
}

/**
 * Returns the awk test for a setting in the manifest or Compose file from which a stopped server gets its
 * configuration.
 * @param within the configuration's name. If it is a key of a ConfigMap, only the lines below that key are read.
 */
function embeddedSettingTest(key: string, isOn: boolean, within: string | null): Omit<OutputTest, 'sources'> {
  const begins = within !== null && /^[\w.-]+$/.test(within) ? `index($0, ${awkString(within)})` : '1';
  const section = `{ depth = match($0, /[^ ]/) } depth && depth <= top { top = 0 } !top && ${begins} { top = depth; seen++ }`;
  const line = `top && $1 !~ /^#/ && tolower($0) ~ /${key.toLowerCase()}[^a-z0-9]+true/ { on++ }`;
  return { rules: `${section} ${line}`, passes: isOn ? 'on' : 'seen && !on' };
}

/**
 * Returns a test that lists a server's store and counts the matching paths in the awk variable `found`.
 * @param pattern an awk pattern for a path in the store
 */
function storeTest(member: SiteMember, pattern: string, passes: string, subject: CheckSubject): OutputTest | undefined {
  const listing = scriptInStoreCommand(member, 'find -L . -maxdepth 3 -name lost+found -prune -o -print', subject);
  const rules = `${stripCarriageReturnAwkRule} $0 == "." { listed++ } ${pattern} { found++ }`;
  return listing && { sources: [listing], needsSuccess: true, rules, passes: `listed && ${passes}` };
}
