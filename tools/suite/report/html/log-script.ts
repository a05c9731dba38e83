/**
 * The part of the page's script that shows a failure's merged log (see `merged-log.ts`), and connects it to the story
 * and the timeline. It creates all text with `textContent`, so a log line never becomes markup.
 */
export const logScript = `
const rowsAtATime = 300;
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

async function readLog(base64) {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const { sources, opening, table } = await new Response(stream).json();
  const rows = table.map(([ms, source, file, line, level, isKey, kind, note, text], index) => (
    { index, ms: Math.round(ms), source, id: file + ':' + line, level, isKey, kind, note, text }
  ));
  return { sources, rows, opening: rows[opening] ?? rows[0] };
}

function logControls(sources) {
  const labelled = (text, input) => element('label', {}, text + ' ', input);
  const time = (name) => element('input', { type: 'number', name, step: 'any' });
  const option = (value, text) => element('option', { value }, text);
  const lines = element('select', { name: 'lines' }, option('key', 'key lines'), option('marked', 'all marked lines and warnings'), option('all', 'all lines'));
  const servers = element('select', { name: 'source' }, option('', 'all'), ...sources.map((source) => option(source, source)));
  return element('form', {},
    labelled('Show', lines), labelled('Server', servers), labelled('From second', time('from')), labelled('to', time('to')),
    labelled('Text', element('input', { type: 'search', name: 'words' })),
    element('button', { type: 'reset' }, 'Reset'), element('output', { name: 'count' }));
}

function logRow(row) {
  const [first, ...trace] = row.text.split('\\n');
  const body = element('div', {}, element('code', {}, first));
  if (row.note) body.prepend(element('mark', {}, row.note), ' ');
  if (trace.length > 0) body.append(element('details', {}, element('summary', {}, trace[0]), element('code', {}, trace.slice(1).join('\\n'))));
  const colour = row.source === 'lab' ? 'lab' : /^broker.*\\d$/.test(row.source) ? 'r' + row.source.at(-1) : '';
  const source = element('span', { className: colour, title: row.id }, row.source);
  const className = ['row', row.level, row.kind, row.source === 'lab' ? 'of-lab' : ''].join(' ');
  return element('div', { className, tabIndex: -1 }, element('time', {}, (row.ms / 1000).toFixed(3)), source, element('small', {}, row.level === 'info' ? '' : row.level), body);
}

function passesFilter(row, { lines, source, from, to, words }) {
  if (lines.value === 'key' && !row.isKey) return false;
  if (lines.value === 'marked' && !row.isKey && !row.kind && row.level === 'info') return false;
  if (source.value && row.source !== source.value) return false;
  if (row.ms < Math.round(from.valueAsNumber * 1000) || row.ms > Math.round(to.valueAsNumber * 1000)) return false;
  return !words.value || (row.note + ' ' + row.text).toLowerCase().includes(words.value.toLowerCase());
}

async function showLog(failure) {
  const place = failure.querySelector('.merged');
  const base64 = place.dataset.log;
  if (!base64) return;
  delete place.dataset.log;
  const { sources, rows, opening } = await readLog(base64);
  const form = logControls(sources);
  const pane = element('div', { className: 'pane', tabIndex: 0, role: 'group', ariaLabel: 'Log lines; the arrow keys expand each line' });
  place.append(form, pane);
  const period = timelineSelection(failure.querySelector('.tl'), form);
  let current = opening;

  // Only the rows around one row exist, because a log can have tens of thousands.
  function draw(middle = current) {
    const shown = rows.filter((row) => passesFilter(row, form.elements));
    const next = shown.findIndex((row) => row.index >= middle.index);
    const at = next < 0 ? shown.length - 1 : next;
    const first = Math.max(0, at - rowsAtATime / 2);
    const part = shown.slice(first, first + rowsAtATime);
    const drawn = part.map(logRow);
    // Key lines take one line each, until they have the focus.
    pane.classList.toggle('compact', form.elements.lines.value === 'key');
    const more = (row, text) => row ? [element('button', { type: 'button', onclick: () => draw(row).focus({ preventScroll: true }) }, text)] : [];
    pane.replaceChildren(...more(shown[first - 1], 'Earlier lines'), ...drawn, ...more(shown[first + rowsAtATime], 'Later lines'));
    drawn[part.indexOf(current)]?.setAttribute('aria-current', 'true');
    form.elements.count.value = shown.length + ' of ' + rows.length + ' lines';
    const target = drawn[at - first];
    if (target) pane.scrollTop = (drawn[at - first - 2] ?? target).offsetTop;
    period.show(current.ms);
    return target;
  }

  pane.addEventListener('keydown', (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const drawn = [...pane.querySelectorAll('.row')];
    const focused = drawn.indexOf(event.target.closest('.row'));
    const next = focused < 0 ? pane.querySelector('[aria-current]') ?? drawn[0] : drawn[focused + step];
    next?.focus();
  });
  form.addEventListener('input', () => draw());
  form.addEventListener('submit', (event) => event.preventDefault());
  // The fields are reset after the event.
  form.addEventListener('reset', () => setTimeout(draw));
  failure.querySelector('.story').addEventListener('click', (event) => {
    const row = rows.find(({ id }) => id === event.target.dataset.entry);
    if (!row) return;
    event.preventDefault();
    current = row;
    if (!passesFilter(row, form.elements)) for (const name of ['source', 'from', 'to', 'words']) form.elements[name].value = '';
    const target = draw();
    place.scrollIntoView({ block: 'nearest' });
    target.focus({ preventScroll: true });
  });
  draw();
}

// Dragging selects a period, a click on a bar selects its period, and a click on a server's name selects that server.
function timelineSelection(timeline, form) {
  if (!timeline) return { show() {} };
  const { from, to, source } = form.elements;
  const [startMs, endMs] = timeline.dataset.period.split(' ').map(Number);
  const selection = element('div', { className: 'selection' });
  const cursor = element('div', { className: 'cursor' });
  const overlay = element('div', { className: 'overlay' }, selection, cursor);
  timeline.append(overlay);
  timeline.after(element('p', { className: 'legend' }, 'To filter the log, drag over the timeline, or click a bar or the name of a server.'));
  const percent = (ms) => Math.min(100, Math.max(0, (ms - startMs) / (endMs - startMs) * 100));
  const secondAt = (x) => {
    const { left, width } = overlay.getBoundingClientRect();
    return (startMs + Math.min(1, Math.max(0, (x - left) / width)) * (endMs - startMs)) / 1000;
  };
  const changed = () => form.dispatchEvent(new Event('input'));
  const select = (a, b) => {
    from.value = Math.min(a, b).toFixed(3);
    to.value = Math.max(a, b).toFixed(3);
    changed();
  };
  let press = null;
  timeline.addEventListener('pointerdown', ({ target, clientX, pointerId, button }) => {
    if (button !== 0) return;
    const server = target.matches('.ln > span') && target.parentElement.dataset.server;
    if (server && [...source.options].some(({ value }) => value === server)) {
      source.value = source.value === server ? '' : server;
      changed();
    }
    if (!target.closest('.tr')) return;
    press = { x: clientX, target, isDrag: false };
    timeline.setPointerCapture(pointerId);
  });
  timeline.addEventListener('pointermove', ({ clientX }) => {
    if (press && Math.abs(clientX - press.x) > 3) press.isDrag = true;
    if (press?.isDrag) select(secondAt(press.x), secondAt(clientX));
  });
  timeline.addEventListener('pointercancel', () => { press = null; });
  timeline.addEventListener('pointerup', () => {
    if (press?.isDrag === false && press.target.matches('i')) {
      const [fromMs, toMs] = press.target.dataset.period.split(' ');
      select(fromMs / 1000, toMs / 1000);
    }
    press = null;
  });
  return {
    show(cursorMs) {
      cursor.style.left = percent(cursorMs) + '%';
      selection.hidden = from.value === '' && to.value === '';
      selection.style.left = (from.value === '' ? 0 : percent(from.value * 1000)) + '%';
      selection.style.right = (to.value === '' ? 0 : 100 - percent(to.value * 1000)) + '%';
    },
  };
}
`;
