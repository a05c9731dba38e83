import { ownCommand } from '../../base/text/own-command.ts';
import type { Places } from './step-library.ts';
import type { ListedStep } from './step-list.ts';

const width = 140;
const separator = ' · ';
/** A parameter's values are shown inline if there is only one, or if they fit into this many characters. */
const inlineMost = 30;
/** Other parameters share a line if their values fit into this many characters. */
const shortMost = 60;
/** The most commonly needed topics come first. */
const topics = ['clusters', 'messages', 'servers', 'network', 'masters', 'controllers', 'topics'];

/** A compact overview of all step texts by topic, followed by the values of their parameters. */
export function renderOverview(steps: readonly ListedStep[], places: Places): string {
  const byTopic = Map.groupBy(steps, ({ topic }) => topic);
  const ordered = [...new Set([...topics, ...byTopic.keys()])];
  const texts = ordered.flatMap((topic) =>
    [`${topic}:`].concat(rows((byTopic.get(topic) ?? []).flatMap(({ text }) => written(text, places)))),
  );
  const isTold = (name: string) =>
    name !== 'int' && name !== 'place' && texts.some((line) => line.includes(`{${name}}`));
  const message = [...places]
    .filter(([name]) => isTold(name))
    .map(([name, own]) => [`{${name}}:`, own.filter((value) => value !== '')] as const);
  const [short, long] = [true, false].map((isShort) =>
    message.filter(([, own]) => own.join().length <= shortMost === isShort),
  );
  const values = long!.flatMap(([name, [first, ...others]]) => rows([`${name} ${first?.trim()}`, ...others]));
  values.push(...rows(short!.map(([name, own]) => `${name} ${own.join(' | ')}`)));
  return [...texts, '', 'Values of the parameters:', ...values, '', notes].join('\n');
}

/** A step's text for display, with short lists of values inlined and optional parts in parentheses. */
function written(text: string, places: Places): string[] {
  const whole = /^\{(\w+)\}$|\{(shape|idRequest|recovery)\}/.exec(text);
  if (whole) return places.get(whole[1] ?? whole[2]!)!.map((value) => text.replace(/\{\w+\}/, value));
  const shorter = text.replaceAll(/\{(\w+)\}/g, (place, name: string) => {
    const values = places.get(name) ?? [];
    if (values.length === 2 && values.includes('')) return `(${values.join('')})`;
    const inline = values.join('/');
    return name !== 'int' && (values.length === 1 || inline.length <= inlineMost) && inline !== '' ? inline : place;
  });
  return [shorter];
}

/** Packs texts into lines, putting each into the first line that has room. */
function rows(texts: readonly string[]): string[] {
  const lines: string[] = [];
  for (const text of texts.map((one) => one.trim()).filter((one) => one !== '')) {
    const free = lines.findIndex((line) => line.length + separator.length + text.length <= width);
    if (free === -1) lines.push(`  ${text}`);
    else lines[free] += separator + text;
  }
  return lines;
}

const notes = `Text in (…) is optional. {place} is a server identified by its position, such as the second replica. Each step can follow Given, When, Then or And.
With a word, such as "slow disk" or "partition", the list shows examples and the prerequisites of each step: ${ownCommand('list', 'steps partition')}`;
