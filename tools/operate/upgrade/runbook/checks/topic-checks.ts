// The check that a broker's store has all topics and consumer groups of its broker group.
import { t } from '../../../../base/text/language.ts';
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import type { CheckRow } from './check-row.ts';
import { addressOf, type CheckSubject } from './check-subject.ts';
import { mqadminIndex } from './mqadmin-outcome.ts';
import { scriptInStoreCommand, savedCheckFileExpression } from './server-files.ts';

/**
 * The awk rules that collect the names of topics and consumer groups. Records are split at commas, so that each has at
 * most one name, whether or not the JSON is indented.
 */
const names = [
  'BEGIN { RS = "," }',
  '/switchlab-store/ { stored = 1 }',
  '/"(topicConfig|subscriptionGroup)Table"/ { tables[stored + 0]++ }',
  String.raw`match($0, /"(topic|group)Name": *"[^"]*"/) { name = substr($0, RSTART, RLENGTH); sub(/: */, ":", name); if (stored) has[name]; else wanted[name] }`,
].join(' ');
const comparison =
  'for (name in wanted) if (!(name in has)) { missing++; example = name }; result = (missing + 0) " missing" (missing ? ", such as " example : "")';

/**
 * Returns the checks that each store has all topics and consumer groups. The expected names come from the running
 * replicas or, once these have stopped, from the list that the previous check saved.
 */
export function topicCheckRows(subject: CheckSubject): CheckRow[] {
  return subject.members.map((member) => {
    const group = subject.files.serverOf?.(member)?.replaces ?? member.group!;
    const brokers = subject.running(group);
    const record = savedCheckFileExpression('topics', group);
    // The commas put the marker `switchlab-store` and the two files into separate awk records.
    const store = scriptInStoreCommand(
      member,
      'echo ,switchlab-store, && cat config/topics.json && echo , && cat config/subscriptionGroup.json',
      subject,
    );
    const expected = t`config/topics.json and config/subscriptionGroup.json in the store of ${member.name} have all topics and consumer groups.`;
    if (store === undefined) return { expected };
    const common = { rules: names, shows: 'result' };
    if (brokers.length === 0) {
      const load = String.raw`RS = "\n"; while ((getline name < ${record}) > 0) if (name == "complete") saved++; else wanted[name]`;
      return {
        expected,
        test: {
          ...common,
          sources: [store],
          atEnd: `${load}; ${comparison}`,
          passes: 'saved && tables[1] == 2 && !missing',
        },
        remedy: t`Copy both files from the backup of the store. The list to compare with is the one that this check saved on the same host while the group ran.`,
      };
    }
    const isComplete = `tables[0] == ${2 * brokers.length}`;
    const save = `if (${isComplete}) { for (name in wanted) print name > ${record}; print "complete" > ${record} }`;
    return {
      expected,
      test: {
        ...common,
        sources: [exportedMetadata(brokers, member, subject), store],
        atEnd: `${save}; ${comparison}`,
        passes: `${isComplete} && tables[1] == 2 && !missing`,
      },
    };
  });
}

/**
 * Returns a command that prints the brokers' topics and consumer groups. `mqadmin exportMetadata` writes only to files,
 * so the same script prints them where it runs, which can be a temporary container.
 */
function exportedMetadata(brokers: readonly SiteMember[], from: SiteMember, subject: CheckSubject): CommandPart {
  const query = subject.ask([], from);
  const at = mqadminIndex(query);
  const mqadmin = `sh ${shellQuotedPath(query.argv[at]!)}`;
  const script = `for broker; do for table in -t -g; do folder=$(mktemp -d) || exit; ${mqadmin} exportMetadata -b "$broker" $table -f "$folder" >/dev/null; cat "$folder"/*.json; echo ,; rm -r "$folder"; done; done`;
  return { ...query, argv: [...query.argv.slice(0, at - 1), 'sh', '-c', script, 'sh', ...brokers.map(addressOf)] };
}
