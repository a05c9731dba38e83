import { hash } from 'node:crypto';
import { escapeHtml } from '../../../../base/text/html.ts';
import { currentLanguage, t } from '../../../../base/text/language.ts';
import type { RunbookBlock } from './blocks.ts';
import { runbookLayoutOf, mainLayoutOf, windowLayoutOf, verificationLink } from './layout.ts';
import type { Runbook } from '../runbook.ts';
import { displayText } from './display-text.ts';

const style = `:root{color-scheme:light dark;--line:#8886;--code:#8881;--warn:light-dark(#9a3b00,#ffb27a)}
body{font:16px/1.5 system-ui,sans-serif;max-width:58rem;margin:2rem auto;padding:0 1rem}
h2{border-bottom:2px solid var(--line);margin-top:2.5rem}h4{margin:0;font-size:1.1rem}p{margin:.4rem 0}p,li{overflow-wrap:anywhere}
nav a{margin-right:1rem}.verdict{font-size:1.2rem;font-weight:600}.aside,.jump{font-size:.9rem}.jump{text-align:right}
.step:target{outline:3px solid var(--warn)}
.warning{color:var(--warn);font-weight:600;border-left:4px solid;padding-left:.6rem}
.step{border:1px solid var(--line);border-radius:6px;padding:.7rem 1rem;margin:1rem 0}
.task{margin:.6rem 0;padding-left:1.7rem}.task>label{display:block;margin-left:-1.7rem;font-weight:600;cursor:pointer}
input{width:1.1rem;height:1.1rem;margin:0 .6rem 0 0;vertical-align:-.15rem}.task:not(:has(input:not(:checked))){opacity:.55}
.code{display:flex;align-items:start;gap:.5rem;margin:.4rem 0;background:var(--code);border-radius:4px}
pre{flex:1;min-width:0;margin:0;padding:.5rem .7rem;font:14px/1.45 ui-monospace,monospace;white-space:pre-wrap;overflow-wrap:anywhere}
pre small{font-size:.75em}.word{display:inline-block;max-width:100%}.code button{margin:.4rem;min-width:4.5rem}
table{border-collapse:collapse;margin:1rem 0}th,td{border-bottom:1px solid var(--line);padding:.3rem 1rem .3rem 0;text-align:left;overflow-wrap:anywhere}
ins,del{text-decoration:none}ins{background:#2a43}del{background:#e333}summary{cursor:pointer}
.rollback{border:2px dashed var(--warn);border-radius:6px;padding:.7rem 1rem}.rollback>summary{color:var(--warn);font-weight:600}
@media print{body{font-size:11pt;max-width:none;margin:0}button,nav,.jump{display:none}.task:not(:has(input:not(:checked))){opacity:1}
.step,.code{break-inside:avoid-page}h2,h3{break-after:avoid-page}#rollback{break-before:page}pre{font-size:9pt}}`;

/**
 * The page's script. A browser may deny storage and the clipboard to a local file; the page then still works and
 * reports what it could not do.
 */
const script = () => `const key = 'switchlab-runbook-' + document.body.dataset.steps;
const boxes = [...document.querySelectorAll('input')];
function withStorage(work) {
  try { work(); } catch { document.getElementById('unsaved').hidden = false; }
}
const stored = () => new Set(JSON.parse(localStorage.getItem(key) ?? '[]'));
const show = () => withStorage(() => {
  const ticked = stored();
  for (const box of boxes) box.checked = ticked.has(box.id);
});
addEventListener('pageshow', show);
addEventListener('storage', show);
// Another tab may have changed the list, so change only this box's entry.
addEventListener('change', ({ target }) => withStorage(() => {
  const ticked = stored();
  if (target.checked) ticked.add(target.id);
  else ticked.delete(target.id);
  localStorage.setItem(key, JSON.stringify([...ticked]));
}));
document.getElementById('clear').onclick = () => {
  if (!confirm('${t`Clear all ticks?`}')) return;
  for (const box of boxes) box.checked = false;
  withStorage(() => localStorage.removeItem(key));
};
for (const button of document.querySelectorAll('.code button')) button.onclick = async () => {
  const pre = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(pre.textContent);
    button.textContent = '${t`Copied`}';
  } catch {
    getSelection().selectAllChildren(pre);
    button.textContent = document.execCommand('copy') ? '${t`Copied`}' : '${t`Press Ctrl-C`}';
  }
  setTimeout(() => (button.textContent = '${t`Copy`}'), 2000);
};
const appendices = [...document.querySelectorAll('details')];
function reveal() {
  const target = document.getElementById(location.hash.slice(1));
  const appendix = target?.closest('details');
  if (!appendix || appendix.open) return;
  appendix.open = true;
  target.scrollIntoView();
}
addEventListener('hashchange', reveal);
// A browser restores the position after a reload only if the page is as long as before, so reopen what was open.
const isRevisit = performance.getEntriesByType('navigation')[0]?.type !== 'navigate';
if (isRevisit) withStorage(() => {
  const open = JSON.parse(sessionStorage.getItem(key) ?? '[]');
  for (const appendix of appendices) appendix.open = open.includes(appendix.id);
});
else reveal();
addEventListener('pagehide', () => withStorage(() => {
  sessionStorage.setItem(key, JSON.stringify(appendices.filter(({ open }) => open).map(({ id }) => id)));
}));
let folded = [];
addEventListener('beforeprint', () => {
  folded = [...document.querySelectorAll('details:not([open])')];
  for (const section of folded) section.open = true;
});
addEventListener('afterprint', () => { for (const section of folded) section.open = false; });`;

/** Renders the whole runbook as one self-contained HTML file. */
export function renderRunbookHtml(runbook: Runbook): string {
  return pageOf(runbook, 'whole', runbookLayoutOf(runbook));
}

/** Renders the runbook's main page and its maintenance window page as HTML, keyed by file name. */
export function renderHtmlFiles(runbook: Runbook): Map<string, string> {
  const files = new Map([
    ['runbook.html', pageOf(runbook, 'main', mainLayoutOf(runbook, 'window.html', 'window.html#rollback-appendix'))],
  ]);
  if (!runbook.conclusion.hasWindow) return files;
  const window = windowLayoutOf(runbook, [verificationLink('runbook.html#verification')]);
  return files.set('window.html', pageOf(runbook, 'window', window));
}

function pageOf(runbook: Runbook, name: string, blocks: readonly RunbookBlock[]): string {
  const title = escapeHtml(displayText(runbook.title));
  // Saved checkboxes are keyed by a hash of the instructions, so that a different runbook at the same path starts
  // unchecked.
  const instructions = [name, runbook.title, runbook.preparation, runbook.steps.map(({ hand }) => hand)];
  const identity = hash('sha256', JSON.stringify(instructions)).slice(0, 16);
  const links = blocks.flatMap((block) =>
    block.kind === 'heading' && block.level === 2 ? [`<a href="#${block.id}">${escapeHtml(block.text)}</a>`] : [],
  );
  return `<!doctype html>
<html lang="${currentLanguage()}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title}</title><style>${style}</style></head>
<body data-steps="${identity}"><main><h1>${title}</h1>
<nav>${links.join(' ')} <button id="clear">${t`Clear ticks`}</button></nav>
<p id="unsaved" class="warning" hidden>${t`This browser does not let the page save its ticks.`}</p>
${htmlOf(blocks)}
</main><script>${script()}</script></body></html>
`;
}

const htmlOf = (blocks: readonly RunbookBlock[]): string => blocks.map(blockHtml).join('\n');

function blockHtml(block: RunbookBlock): string {
  switch (block.kind) {
    case 'heading':
      return block.level === 2
        ? `<h2 id="${block.id}">${escapeHtml(block.text)}</h2>`
        : `<h3>${escapeHtml(block.text)}</h3>`;
    case 'paragraph': {
      const { text, label, tone } = block;
      return `<p${tone === undefined ? '' : ` class="${tone}"`}>${label === undefined ? '' : `<b>${label}:</b> `}${escapeHtml(text)}</p>`;
    }
    case 'link':
      return `<p class="verdict"><a href="${block.file}">${escapeHtml(block.text)}</a></p>`;
    case 'jump':
      return `<p class="jump"><a href="#${block.id}">${escapeHtml(block.text)}</a></p>`;
    case 'list':
      return `<ul>${block.items.map((item) => `<li>${escapeHtml(item)}</li>`).join('')}</ul>`;
    case 'table': {
      const row = (cells: readonly string[], i: number) =>
        `<tr>${cells.map((cell) => (i === 0 ? `<th>${escapeHtml(cell)}</th>` : `<td>${escapeHtml(cell)}</td>`)).join('')}</tr>`;
      return `<table>${block.rows.map(row).join('')}</table>`;
    }
    case 'code': {
      const { language, lines, prefixLengths = [] } = block;
      const sh = (line: string, i: number) =>
        prefixLengths[i] ? withSmallPrefix(line, prefixLengths[i]) : commandHtml(line);
      const content = lines.map({ sh, diff: diffHtml, text: escapeHtml }[language]).join('\n');
      return `<div class="code ${language}"><pre>${content}</pre>${language === 'diff' ? '' : `<button>${t`Copy`}</button>`}</div>`;
    }
    case 'step':
      return `<section class="step" id="${block.id}"><h4>${escapeHtml(block.title)}</h4>${htmlOf(block.blocks)}</section>`;
    case 'task': {
      const boxes = block.boxes.map(
        ({ id, label }) => `<label><input type="checkbox" id="${id}">${escapeHtml(label)}</label>`,
      );
      return `<div class="task">${boxes.join('')}${htmlOf(block.blocks)}</div>`;
    }
    default:
      return `<details class="${block.name}" id="${block.name}-appendix"><summary>${block.summary}</summary>${htmlOf(block.blocks)}</details>`;
  }
}

/**
 * Renders a command as HTML, so that a long command wraps between its arguments and not at a hyphen or slash within
 * one.
 */
function commandHtml(line: string): string {
  return line
    .split(/([ \t\n])/)
    .map((word) => (/[-/]/.test(word) ? `<span class="word">${escapeHtml(word)}</span>` : escapeHtml(word)))
    .join('');
}

function withSmallPrefix(line: string, length: number): string {
  return `<small>${escapeHtml(line.slice(0, length))}</small><b>${commandHtml(line.slice(length))}</b>`;
}

function diffHtml(line: string): string {
  const tag = /^(---|\+\+\+|@@) /.test(line) ? 'span' : line.startsWith('+') ? 'ins' : 'del';
  return `<${tag}>${escapeHtml(line)}</${tag}>`;
}
