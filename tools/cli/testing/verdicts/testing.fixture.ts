// The smaller commands that test a server, or the suite itself.
import type { VerdictCase } from './case.fixture.ts';
import { casesOf, inChild, inChildWithJson, withAndWithoutJson } from './outputs.fixture.ts';
import { scriptedTarget } from './target.fixture.ts';

const forgetsItsLog = `find "$HOME" -type d \\( -name commitlog -o -name consumequeue \\) -prune -exec rm -r {} +`;

const drillCases = casesOf('drill', [
  {
    when: 'the broker keeps its messages',
    outcome: 'passed',
    says: /^Result: No acknowledged message was lost\./m,
    isSlow: true,
    run: (folder) => inChildWithJson(folder, ['drill', '--moments', '1']),
  },
  {
    when: 'the broker loses its log at a restart',
    outcome: 'failed',
    says: /^Result: The broker failed the drill: /m,
    isSlow: true,
    run: (folder) =>
      inChildWithJson(folder, ['drill', '--moments', '1', '--target', scriptedTarget(folder, forgetsItsLog)]),
  },
]);

const requirementsCases = casesOf('requirements', [
  {
    when: 'every statement is covered',
    outcome: 'passed',
    says: /^Result: Every statement has a scenario/m,
    run: () => withAndWithoutJson('requirements.ts', []),
  },
]);

const simulateCases = casesOf('simulate', [
  {
    when: 'no invariant is violated',
    outcome: 'passed',
    says: /^Result: All invariants held\./m,
    run: (folder) => inChild(folder, ['simulate', '--schedules', '1']),
  },
  {
    when: 'an injected defect is missed',
    outcome: 'failed',
    says: /^Result: The injected defect .* was not found\./m,
    run: (folder) => inChild(folder, ['simulate', '--schedules', '1', '--defect', 'FORGETS_VOTE']),
  },
]);

export const testingCases: readonly VerdictCase[] = [...drillCases, ...requirementsCases, ...simulateCases];
