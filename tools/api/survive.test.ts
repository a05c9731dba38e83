import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertSurvivesFault } from './survive.ts';
import type { Messaging, ReceivedMessage, Work } from './types.ts';

const soon = 500;

class Topic implements Pick<Messaging, 'consume'> {
  texts: string[] = [];

  async *consume(): AsyncGenerator<ReceivedMessage, undefined, undefined> {
    for (const text of this.texts) yield { text, properties: {} } as unknown as ReceivedMessage;
  }
}

async function survives(topic: Topic, fault: () => unknown, work: Work, withinMs = 10_000): Promise<number> {
  return await assertSurvivesFault(topic, 50, fault, { topic: 'Orders', withinMs }, work);
}

test('survives resolves with the longest pause if the work recovers in time', async () => {
  const topic = new Topic();
  let untilMs = 0;
  const downMs = await survives(
    topic,
    () => (untilMs = performance.now() + 100),
    (id) => {
      if (performance.now() < untilMs) throw new Error('no master');
      topic.texts.push(`{"order":"${id}"}`);
    },
  );
  assert.ok(downMs >= 100 && downMs < 10_000, `${downMs} ms`);
});

test('survives rejects if the work fails for too long or hangs', async () => {
  const ways: Readonly<Record<string, () => unknown>> = {
    'no master': () => Promise.reject(new Error('no master')),
    'status 503': () => ({ ok: false, status: 503 }),
    'status FLUSH_SLAVE_TIMEOUT': () => ({ sendStatus: 'FLUSH_SLAVE_TIMEOUT' }),
    'a call has not returned': () => new Promise(() => undefined),
  };
  for (const [text, fail] of Object.entries(ways)) {
    const topic = new Topic();
    let isLost = false;
    const lose = () => (isLost = true);
    const work = (id: string) => (isLost ? fail() : topic.texts.push(id));
    const message = new RegExp(`did not succeed within 0.5 s after the fault: .*${text}`);
    await assert.rejects(survives(topic, lose, work, soon), { message });
  }
});

test('survives rejects if some calls keep failing after the fault', async () => {
  const topic = new Topic();
  let calls = 0;
  let isLost = false;
  const work = (id: string) => {
    if (isLost && calls++ % 4 === 0) throw new Error('no master of broker-b');
    topic.texts.push(id);
  };
  await assert.rejects(
    survives(topic, () => (isLost = true), work, soon),
    /did not succeed .*no master of broker-b/,
  );
});

test('survives names an acknowledged message that is lost', async () => {
  const topic = new Topic();
  const lose = () => topic.texts.splice(2, 1);
  await assert.rejects(
    survives(topic, lose, (id) => topic.texts.push(id)),
    /^Error: 1 of \d+ acknowledged messages are lost: [\w-]{36}\. Either .* or a broker/,
  );
  const silent = survives(
    new Topic(),
    () => undefined,
    () => undefined,
  );
  await assert.rejects(silent, /No message in Orders contains an id/);
});

test('a topic too long to read is reported as such, not as data loss', async (t) => {
  const topic = new Topic();
  const now = performance.now.bind(performance);
  let isLate = false;
  t.mock.method(performance, 'now', () => now() + (isLate ? 3_600_000 : 0));
  topic.consume = async function* (): AsyncGenerator<ReceivedMessage, undefined, undefined> {
    yield { text: 'of somebody else', properties: {} } as unknown as ReceivedMessage;
    isLate = true;
    yield { text: 'and another one', properties: {} } as unknown as ReceivedMessage;
  };
  await assert.rejects(
    survives(
      topic,
      () => undefined,
      () => undefined,
    ),
    /^Error: Orders has more messages than can be read in 60 s/,
  );
});

test('no fault is injected if the work never succeeded, and an error of the fault is passed on', async () => {
  let isStruck = false;
  const strike = () => (isStruck = true);
  const fail = () => Promise.reject(new Error('no such address'));
  await assert.rejects(survives(new Topic(), strike, fail, soon), /before the fault: no such address/);
  assert.equal(isStruck, false);
  await assert.rejects(
    survives(new Topic(), fail, () => true),
    { message: 'no such address' },
  );
});

test('survives rejects invalid arguments', async () => {
  const given = [
    ['master lost', {}, /The fault must be a function/],
    [() => true, { topic: 'Orders', within: 1 }, /no option "within"\. Did you mean withinMs\?/],
    [() => true, { topic: 'Orders' }, /withinMs must be a time in ms, not undefined/],
  ] as const;
  for (const [fault, wrong, message] of given)
    await assert.rejects(
      assertSurvivesFault(new Topic(), 0, fault as never, wrong as never, () => true),
      message,
    );
});
