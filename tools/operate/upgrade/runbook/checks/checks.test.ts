import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planForServers } from '../../testing/planned.fixture.ts';
import { sampleControllers, sampleServers } from '../../testing/samples.fixture.ts';
import { runbookSectionsOf } from '../around-steps.ts';
import { checksForConditions, subjectFinderFor } from './checks.ts';
import { type Claim, expectations } from '../testing/expectations.fixture.ts';
import { printedChecks } from '../testing/printed-checks.fixture.ts';

const upgrade = () =>
  planForServers(sampleServers(['production-4.9', ...sampleControllers]), 'cluster-to-controller-mode');

test('the long test covers every mqadmin check that a plan prints, and no other', async () => {
  const printed = (await printedChecks()).map(({ claim, args }) => `${claim}: ${args.join(' ')}`);
  const covered = Object.entries(expectations).flatMap(([claim, { commands }]) =>
    commands.map((command) => `${claim}: ${command}`),
  );
  assert.deepEqual(new Set(printed), new Set(covered));
});

test('the preparation and the verification use only checks that the long test covers', async () => {
  const { preparation, verification } = runbookSectionsOf(await upgrade());
  const parts = [...preparation, ...verification].flatMap(({ hand }) =>
    hand.flatMap((instruction) => instruction.parts),
  );
  const used = parts.flatMap((part) => {
    const at = part.kind === 'command' && part.readOnly ? part.argv.findIndex((word) => word.endsWith('mqadmin')) : -1;
    return part.kind === 'command' && at >= 0 ? [part.argv[at + 1]] : [];
  });
  const claims: readonly Claim[] = ['online', 'elected'];
  assert.deepEqual(new Set(used), new Set(claims.map((claim) => expectations[claim].commands[0]!.split(' ')[0])));
});

test('before a NameServer stops, the check that another one responds does not query the one being stopped', async () => {
  const files = await upgrade();
  const stop = files.script.find(({ action, members }) => action.verb === 'stop' && members[0]!.role === 'namesrv')!;
  const other = files.members.find((member) => member.role === 'namesrv' && member !== stop.members[0])!;
  const [check] = checksForConditions(subjectFinderFor(files)(stop, 'before'), ['another serves']);
  assert.deepEqual(
    check!.commands.map(({ argv }) => argv.at(-1)),
    [other.labels.address],
  );
});
