import { switchlabCommand } from '../../../base/text/own-command.ts';
import type { ParameterValues } from '../runner/step-library.ts';
import type { ListedStep } from './step-list.ts';

/** A parameter whose values have at most this many characters in all is expanded in the step's text. */
const inlineLengthMax = 30;
/** The topics that most features need, which come first. */
const topics = ['clusters', 'messages', 'servers', 'network', 'masters', 'controllers', 'topics'];
const keywords = ['Given', 'When', 'Then'];

export function renderOverview(steps: readonly ListedStep[], places: ParameterValues): string {
  const inScenarioOrder = steps.toSorted((a, b) => keywords.indexOf(a.keyword) - keywords.indexOf(b.keyword));
  const byTopic = Map.groupBy(inScenarioOrder, ({ topic }) => topic);
  const stepLines = [...new Set([...topics, ...steps.map(({ topic }) => topic)])].flatMap((topic) =>
    section(
      topic,
      (byTopic.get(topic) ?? []).flatMap(({ keyword, text }) =>
        expanded(text, places).map((wording) => `${keyword} ${wording}`),
      ),
    ),
  );
  const isExplained = (name: string) =>
    name !== 'int' && name !== 'place' && stepLines.some((line) => line.includes(`{${name}}`));
  const valueLines = [...places].flatMap(([name, values]) => (isExplained(name) ? section(`{${name}}`, values) : []));
  const killing = steps.flatMap(({ name, kills }) => (kills === undefined ? [] : [`${name}: kills ${kills}`]));
  return [
    ...stepLines,
    ...section('steps that kill a process (SIGKILL)', killing),
    'Values of the parameters:',
    '',
    ...valueLines,
    notes,
  ].join('\n');
}

function section(title: string, lines: readonly string[]): string[] {
  return [`${title}:`, ...lines.filter((line) => line !== '').map((line) => `  ${line.trim()}`), ''];
}

/**
 * Returns a step's text with the values of its parameters written out, for parameters that have few values. Optional
 * text is in parentheses.
 */
function expanded(text: string, places: ParameterValues): string[] {
  const whole = /^\{(\w+)\}$|\{(shape|idRequest|recovery)\}/.exec(text);
  if (whole) return places.get(whole[1] ?? whole[2]!)!.map((value) => text.replace(/\{\w+\}/, value));
  const shorter = text.replaceAll(/\{(\w+)\}/g, (place, name: string) => {
    const values = places.get(name) ?? [];
    if (values.length === 2 && values.includes('')) return `(${values.join('')})`;
    const inline = values.join('/');
    return name !== 'int' && (values.length === 1 || inline.length <= inlineLengthMax) && inline !== ''
      ? inline
      : place;
  });
  return [shorter];
}

const notes = `Text in (…) is optional. {place} is a server identified by its position, such as the second replica.
The keyword is a convention: each step can follow Given, When, Then or And.
For examples, modes and prerequisites, add a word: ${switchlabCommand('list', 'steps partition')}`;
