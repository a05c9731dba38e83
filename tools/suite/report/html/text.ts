import { type Html, html, type HtmlValue } from '../../../base/text/html.ts';
import type { Verdict } from '../types.ts';
import { verdictWords } from '../verdicts.ts';

/** For accessibility, a verdict is shown by a symbol and a word, never by colour alone. */
const signs: Readonly<Record<string, string>> = { pass: '✓', deviates: '≈', fail: '✕', inconclusive: '?' };

export function badge(verdict: Verdict | null, word = verdict === null ? 'not tested' : verdictWords[verdict]): Html {
  return html`<span class="badge ${verdict ?? 'none'}"><span aria-hidden="true">${signs[verdict ?? ''] ?? '–'}</span> ${word}</span>`;
}

/**
 * Wraps the contents of a collapsed section in `<noscript>`. With scripts on, the browser treats it as plain text, so a
 * long report opens quickly, and the page's script parses it on demand. Without scripts it is ordinary markup.
 */
export function lazyMarkup(contents: Html): Html {
  return html`<noscript>${contents}</noscript>`;
}

export function scenarioAnchor({ uri, line }: { readonly uri: string; readonly line: number }): string {
  return `s-${uri.replaceAll(/[^\p{L}\p{N}_]+/gu, '-')}-${line}`;
}

export function scenarioLink(scenario: { readonly uri: string; readonly line: number }, text: string): Html {
  return html`<a href="#${scenarioAnchor(scenario)}">${text}</a>`;
}

/** A link to a file, by its path relative to the run folder. */
export function fileLink(path: string, text: string): Html {
  return html`<a href="${encodeURI(path)}">${text}</a>`;
}

export function copyableCommand(line: string): Html {
  return html`<code>${line}</code> <button type="button" class="copy">Copy</button>`;
}

export function factsList(facts: readonly (readonly [name: string, value: string])[]): Html {
  const items = facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`);
  return html`<dl class="facts">${items}</dl>`;
}

export function listItems(items: readonly HtmlValue[]): Html[] {
  return items.map((item) => html`<li>${item}</li>`);
}

export function tableCells(cells: readonly HtmlValue[]): Html[] {
  return cells.map((cell) => html`<td>${cell}</td>`);
}

export function tableHead(columns: readonly string[]): Html {
  return html`<thead><tr>${columns.map((text) => html`<th scope="col">${text}</th>`)}</tr></thead>`;
}

/** A table that scrolls sideways on a narrow screen, also by keyboard. */
export function scrollingTable(columns: readonly string[], rows: readonly Html[]): Html {
  return html`<div class="scroll" tabindex="0"><table>${tableHead(columns)}<tbody>${rows}</tbody></table></div>`;
}
