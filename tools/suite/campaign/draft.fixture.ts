import type { RunReport, ScenarioResult } from '../report/types.ts';
import type { Schedule } from './schedule.ts';
import { fault } from './action.fixture.ts';

export const beginMs = 1_000_000;
const step = (kind: string, text: string, atSeconds: number, status = 'PASSED') => ({
  kind,
  keyword: 'And',
  text,
  status,
  endedMs: beginMs + atSeconds * 1000,
  durationMs: 1000,
  message: null,
});
/** A run that lost messages. */
export const scenario = {
  name: 'x',
  verdict: 'fail',
  startedMs: beginMs,
  durationMs: 9_000,
  deviation: null,
  evidence: 'scenarios/x',
  steps: [
    step('Context', 'a group under one controller, with traffic', 2),
    step('Action', 'the master is killed', 4),
    step('Outcome', 'no acknowledged message is lost', 6, 'FAILED'),
  ],
  failure: 'ConditionFailure: no-acknowledged-loss: 2 messages are lost',
  broken: [
    {
      check: 'no-acknowledged-loss',
      text: '2 messages of @somebody in <b> are lost: {"key":"```"}',
      summary: '2 messages of @somebody in <b> are lost',
      examples: ['{"key":"```"}'],
    },
  ],
  asked: [
    { of: 'broker', key: 'initAuthenticationUser', value: '{"username":"a|b","password":"geheim"}', default: '' },
  ],
} as unknown as ScenarioResult;
export const report = {
  target: 'apache:5.5.0',
  guest: null,
  profile: 'compressed',
  seed: 7,
  versions: { node: 'v24', 'acme:1': 'acme_mq *1*', 'reference:old': 'took no part' },
} as unknown as RunReport;
export const schedule: Schedule = {
  group: 'a group under one controller',
  settings: { initAuthenticationUser: '{"username":"a|b\\\\c","password":"geheim"}' },
  actions: [fault('the master', 'killed')],
};
