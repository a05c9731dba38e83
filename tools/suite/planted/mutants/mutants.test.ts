import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Hunt } from './hunt.ts';

/** @param fails the mutants that make each scenario fail; `[0]` makes it fail without any */
async function hunt(fails: Record<string, number[]>, undecided: Record<string, number> = {}) {
  const events: string[] = [];
  const places = ['a', 'b', 'c'];
  const survivors = await new Hunt({
    mutants: [1, 2, 3, 4, 5, 6],
    screen: 'screen',
    places,
    attempt: async (asked, active) => {
      const failing = asked.filter((place) => fails[place]?.some((mutant) => mutant === 0 || active.includes(mutant)));
      return {
        failed: new Map(failing.map((place) => [place, 'reason'])),
        undecided: asked.filter((place) => active.includes(undecided[place]!)),
        reached: new Set([1, 2, 3, 4, 5]),
      };
    },
    onEvent: (event) => {
      if (event.kind === 'caught') events.push(`${event.mutant} by ${event.place}`);
      if (event.kind === 'untraced') events.push(`${event.place} untraced`);
    },
  }).run();
  return {
    events: events.sort(),
    survivors: survivors.map(({ mutant, isReached }) => `${mutant}${isReached ? '' : ' unreached'}`),
  };
}

test('each failure is traced to its mutant, also if another mutant fails the same scenario', async () => {
  assert.deepEqual(await hunt({ screen: [1], a: [1, 3, 5], b: [3], c: [4] }), {
    events: ['1 by screen', '3 by a', '4 by c', '5 by a'],
    survivors: ['2', '6 unreached'],
  });
});

test('a scenario that fails without a mutant, or has no verdict, catches none', async () => {
  const { events, survivors } = await hunt({ a: [0] }, { b: 2 });
  assert.deepEqual(events, ['a untraced', 'b untraced']);
  assert.equal(survivors.length, 6);
});
