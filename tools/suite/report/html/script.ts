/**
 * The report page's script: theme, search, expanding and collapsing, deep links, copying and printing. It also unpacks
 * the collapsed sections (see `lazyMarkup`). Without scripts, the browser renders those directly.
 */
export const reportScript = `
const $ = (selector, root = document) => [...root.querySelectorAll(selector)];
const root = document.documentElement;
const scenarios = $('details.sc');
const theme = {
  get kept() { try { return localStorage.getItem('switchlab-theme'); } catch { return null; } },
  keep(name) { try { localStorage.setItem('switchlab-theme', name); } catch { /* a browser that keeps nothing */ } },
};
if (theme.kept === 'dark' || theme.kept === 'light') root.dataset.theme = theme.kept;
const isDark = () => root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
const themeButton = document.getElementById('theme');
const nameTheme = () => { themeButton.textContent = isDark() ? 'Light theme' : 'Dark theme'; };
themeButton.hidden = false;
themeButton.addEventListener('click', () => {
  root.dataset.theme = isDark() ? 'light' : 'dark';
  theme.keep(root.dataset.theme);
  nameTheme();
});
nameTheme();

function unpack(part) {
  const packed = $(':scope > noscript', part)[0];
  if (!packed) return;
  packed.outerHTML = packed.textContent;
  const timeline = $('.tl', part)[0];
  if (timeline) tellAsText(timeline);
  // Unpacking a log is asynchronous, so it cannot wait until the page is printed.
  for (const failure of $('.failure', part)) showLog(failure);
}
function openPart(part) {
  unpack(part);
  part.open = true;
}
for (const timeline of $('.told .tl')) tellAsText(timeline);
for (const failure of $('.told .failure')) showLog(failure);

const find = document.getElementById('find');
const form = $('.find')[0];
const shown = document.getElementById('shown');
function searchedText(scenario) {
  const headings = [scenario.closest('.feature').firstElementChild, ...$(':scope > .rule', scenario.parentElement), scenario.firstElementChild];
  return [...headings.map(({ textContent }) => textContent), scenario.id].join(' ').toLowerCase();
}
const texts = new Map(scenarios.map((scenario) => [scenario, searchedText(scenario)]));
function filter() {
  const words = find.value.toLowerCase().split(' ').filter(Boolean);
  const verdicts = new Set($('.find input:checked').map((box) => box.value));
  let count = 0;
  for (const one of scenarios) {
    const text = texts.get(one);
    one.hidden = !verdicts.has(one.dataset.v) || !words.every((word) => text.includes(word));
    if (!one.hidden) count++;
  }
  for (const group of $('.feature, .rules')) group.hidden = !group.querySelector('details.sc:not([hidden])');
  // The matches take the place of the overview, so that they appear right below the search.
  document.getElementById('overview').hidden = words.length > 0 || count < scenarios.length;
  shown.textContent = count + ' of ' + scenarios.length + ' shown';
}
form.hidden = false;
for (const link of $('nav a')) link.addEventListener('click', () => { form.reset(); filter(); });
form.addEventListener('input', filter);
form.addEventListener('submit', (event) => event.preventDefault());
document.getElementById('open').addEventListener('click', () => { for (const one of scenarios) if (!one.hidden) openPart(one); });
document.getElementById('close').addEventListener('click', () => { for (const one of scenarios) one.open = false; });
addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target.closest('input, textarea')) return;
  event.preventDefault();
  find.focus();
});
filter();

function openTarget() {
  const target = location.hash.length > 1 && document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (!target) return;
  if (target.closest('[hidden]')) {
    form.reset();
    filter();
    target.scrollIntoView();
  }
  if (!target.matches('details')) return;
  openPart(target);
  target.scrollIntoView();
  target.firstElementChild.focus({ preventScroll: true });
}
addEventListener('hashchange', openTarget);
// A link to where the page already is changes no hash.
document.addEventListener('click', (event) => { if (location.hash && event.target.closest('a')?.hash === location.hash) openTarget(); });
openTarget();

const parts = $('details');
for (const part of parts) part.addEventListener('toggle', () => unpack(part));
// The browser's own search looks into closed parts too: they are unpacked while there is nothing else to do.
function unpackIdly(idle) {
  while (parts.length > 0 && idle.timeRemaining() > 0) unpack(parts.shift());
  if (parts.length > 0) requestIdleCallback(unpackIdly);
}
globalThis.requestIdleCallback?.(unpackIdly);

// Bars say their sentence to a mouse; to everybody else as a list.
function tellAsText(timeline) {
  const list = document.createElement('details');
  list.className = 'ev';
  list.append(document.createElement('summary'), document.createElement('ol'));
  list.firstElementChild.textContent = 'Timeline as text';
  const events = $('[title]', timeline).map(({ title }) => title).sort((a, b) => parseFloat(a) - parseFloat(b));
  for (const text of events) list.lastElementChild.append(Object.assign(document.createElement('li'), { textContent: text }));
  timeline.after(list);
}

document.addEventListener('click', async ({ target: button }) => {
  if (!button.matches('.copy')) return;
  const code = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(code);
    button.textContent = 'Selected';
  }
  setTimeout(() => { button.textContent = 'Copy'; }, 2000);
});

// On paper: whatever did not pass is open, and the requirements that were judged.
let opened = [];
addEventListener('beforeprint', () => {
  const wanted = [...scenarios.filter((one) => one.dataset.v !== 'pass'), ...document.querySelectorAll('.fam')];
  opened = wanted.filter((one) => !one.open);
  for (const one of opened) openPart(one);
});
addEventListener('afterprint', () => { for (const one of opened) one.open = false; });
`;
