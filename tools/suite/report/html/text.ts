import { escape } from '../../../base/text/html.ts';
import type { Verdict } from '../types.ts';
import { verdictWords } from '../verdicts.ts';

/** For accessibility, a verdict is shown by a symbol and a word, never by colour alone. */
const signs: Readonly<Record<string, string>> = { pass: '✓', deviates: '≈', fail: '✕', inconclusive: '?' };

export function badge(verdict: Verdict | null, word = verdict === null ? 'not tested' : verdictWords[verdict]): string {
  return `<span class="badge ${verdict ?? 'none'}"><span aria-hidden="true">${signs[verdict ?? ''] ?? '–'}</span> ${word}</span>`;
}

/**
 * Wraps the contents of a collapsed section in `<noscript>`. With scripts on, the browser treats it as plain text, so a
 * long report opens quickly, and the page's script parses it on demand. Without scripts it is ordinary markup.
 */
export function lazyMarkup(html: string): string {
  return `<noscript>${html}</noscript>`;
}

export function scenarioAnchor({ uri, line }: { readonly uri: string; readonly line: number }): string {
  return `s-${uri.replaceAll(/[^\p{L}\p{N}_]+/gu, '-')}-${line}`;
}

/** A link to a file, by its path relative to the run folder. */
export function fileLink(path: string, text: string): string {
  return `<a href="${escape(encodeURI(path))}">${escape(text)}</a>`;
}

export function copyableCommand(line: string): string {
  return `<code>${escape(line)}</code> <button type="button" class="copy">Copy</button>`;
}

export function factsList(facts: readonly (readonly [name: string, value: string])[]): string {
  const items = facts.map(([name, value]) => `<div><dt>${escape(name)}</dt><dd>${escape(value)}</dd></div>`);
  return `<dl class="facts">${items.join('')}</dl>`;
}
