// Computes a diff that follows the rules of the patch format: lines added by earlier patches must stay, and new lines
// can go only before a line of the release, or at the end. An ordinary diff breaks these rules whenever it pairs the
// wrong braces. The algorithm is Dijkstra's search of the edit graph.
import type { FileEdits, PatchedLine } from './edits.ts';

interface Step {
  readonly kind: 'keep' | 'delete' | 'insert';
  /** How many of the old and of the new lines this step and its predecessors cover. */
  readonly from: number;
  readonly to: number;
  readonly previous?: Step;
}

/**
 * The costs of edits in the search. Each changed line costs `line`; the smaller costs only break ties between diffs of
 * equal length.
 */
const costs = { line: 8, knownBlock: 1, block: 2, raggedBlock: 3, deletion: 1, deletionAfterBlock: 2 };

/**
 * Returns the edits that turn `before` into `after`, or undefined if the patch format cannot express the change.
 * @param former the patch's edits before a rebase. Inserted blocks preferably start with the same lines as before, so
 * that other patches still apply next to them
 */
export function deriveEdits(
  before: readonly PatchedLine[],
  after: readonly string[],
  former: FileEdits,
): FileEdits | undefined {
  const knownStarts = new Set(Array.from(former.inserted.values(), ([first]) => first));
  const blockCost = (first: string) =>
    knownStarts.has(first) ? costs.knownBlock : /^\s*([}*]|$)/.test(first) ? costs.raggedBlock : costs.block;
  const visited = new Uint8Array((before.length + 1) * (after.length + 1));
  const bits = { keep: 1, delete: 2, insert: 4 };
  const byCost: (Step[] | undefined)[] = [[{ kind: 'keep', from: 0, to: 0 }]];
  for (let cost = 0; cost < byCost.length; cost++) {
    // The loop also visits the steps that it adds at no cost.
    for (const step of byCost[cost] ?? []) {
      const { kind, from, to } = step;
      const place = from * (after.length + 1) + to;
      if (visited[place]! & bits[kind]) continue;
      visited[place]! |= bits[kind];
      const old = before[from];
      const wanted = after[to];
      if (old === undefined && wanted === undefined) return editsOf(step, before, after);
      const add = (extra: number, next: Step) => (byCost[cost + extra] ??= []).push(next);
      if (old?.isDeleted) add(0, { kind: 'keep', from: from + 1, to, previous: step });
      else if (old?.text === wanted) add(0, { kind: 'keep', from: from + 1, to: to + 1, previous: step });
      if (old?.number !== undefined && !old.isDeleted) {
        const start = { keep: costs.deletion, delete: 0, insert: costs.deletionAfterBlock }[kind];
        add(costs.line + start, { kind: 'delete', from: from + 1, to, previous: step });
      }
      if (wanted !== undefined && from > 0 && (old === undefined || old.number !== undefined)) {
        const start = kind === 'insert' ? 0 : blockCost(wanted);
        add(costs.line + start, { kind: 'insert', from, to: to + 1, previous: step });
      }
    }
    byCost[cost] = undefined;
  }
  return undefined;
}

function editsOf(last: Step, before: readonly PatchedLine[], after: readonly string[]): FileEdits {
  const deleted = new Set<number>();
  const inserted = new Map<number, string[]>();
  for (let step: Step | undefined = last; step !== undefined; step = step.previous) {
    if (step.kind === 'keep') continue;
    const number = before.slice(0, step.from).findLast((line) => line.number !== undefined)!.number!;
    if (step.kind === 'delete') deleted.add(number);
    else inserted.set(number, [after[step.to - 1]!, ...(inserted.get(number) ?? [])]);
  }
  return { deleted, inserted };
}
