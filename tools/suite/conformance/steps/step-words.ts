/** Maps common terms for faults and operations to the words that steps use. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  partition: ['network', 'disconnected', 'cannot reach'],
  datacenter: ['site'],
  zone: ['site'],
  machine: ['host'],
  rto: ['within'],
  isolated: ['disconnected'],
  latency: ['slow network'],
  lag: ['slow', 'behind', 'writes'],
  hang: ['paused'],
  freeze: ['paused'],
  frozen: ['paused'],
  stall: ['stall', 'paused'],
  crash: ['killed'],
  outage: ['killed', 'disconnected'],
  shutdown: ['terminated'],
  reboot: ['restart'],
  rolling: ['upgrade plan', 'restart'],
  failover: ['another replica becomes master', 'elect'],
  switchover: ['operator elects'],
  'split-brain': ['at most one broker was master', 'disconnected'],
  loss: ['lost'],
  config: ['settings', 'sets', '='],
};

export function matchesSearchWords(text: string, words: string): boolean {
  const lower = text.toLowerCase();
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => [word, ...(synonyms[word] ?? [])].some((term) => lower.includes(term.toLowerCase())));
}
