import assert from 'node:assert/strict';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:net';
import path from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { findLogs } from '../input/log-files.ts';
import { type EventLine, eventLines } from '../timeline/event-lines.ts';
import { maxLogLineLength } from '../input/read-log.ts';
import { inferLogWriter } from '../input/writers.ts';
import { groupSummary } from '../output/timeline-text.ts';
import { assertMatchesLabTimeline } from './lab-timeline.fixture.ts';
import { verboseText } from './text.fixture.ts';

const golden = path.join(projectRoot, 'golden/logs');
const folder = path.join(golden, '5.3.3');
const summary =
  'broker-a had 2 failovers, starting from broker-a-0:14005: ' +
  'at 16:38:15 broker-a-1:14009 took over because broker-a-0:14005 was killed or crashed; ' +
  'at 16:38:41 broker-a-0:14005 took over because broker-a-1:14009 sent no heartbeat for 2 s ' +
  '(it wrote no log from 16:38:39 to 16:38:43 either). In 1 place, acknowledged messages may have been lost.';

const answers = async (...paths: string[]) => (await explain(paths)).groups.map(groupSummary);

async function changed(change: (file: string, text: string) => void, release = '5.3.3') {
  const copy = await temporaryFolder();
  cpSync(path.join(golden, release), copy.path, { recursive: true });
  for (const { path: file } of findLogs([copy.path]).logs) change(file, readFileSync(file, 'utf8'));
  return copy;
}

test('the summary of a group lists its failovers, their causes and possible data loss', async () => {
  assert.deepEqual(await answers(folder), [summary]);
});

test('passing folders or files individually gives the same result as passing their parent folder', async () => {
  const logs = findLogs([folder]).logs.map((log) => log.path);
  assert.deepEqual(await answers(...new Set(logs.map((log) => path.dirname(log)))), [summary]);
  assert.deepEqual(await answers(...logs, folder), [summary]);
});

test('symbolic links are followed, and dangling or circular ones are harmless', async () => {
  await using temporary = await temporaryFolder();
  const link = (to: string, name: string) => symlinkSync(to, path.join(temporary.path, name));
  for (const { path: file, name } of findLogs([folder]).logs) {
    const { source } = inferLogWriter(name, '');
    mkdirSync(path.join(temporary.path, source), { recursive: true });
    link(file, path.join(source, path.basename(file)));
  }
  link('absent', 'absent.log');
  link('itself.log', 'itself.log');
  link('.', 'again');
  assert.deepEqual(await answers(temporary.path), [summary]);
});

test('one log file per process gives the same result, regardless of the file names', async () => {
  await using flat = await changed((file, text) => {
    const machine = path.resolve(file, '../..');
    appendFileSync(path.join(machine, '..', `${path.basename(machine).replaceAll('-', '_')}.log`), text);
    rmSync(file);
  });
  assert.deepEqual(await answers(flat.path), [summary]);
});

test('with fixed roles, a killed master is reported as unavailable, without a failover', async () => {
  const away =
    /^broker-a has fixed roles: its master (\S+) was unavailable from 16:53:1[345] to 16:53:(29|30), because it was killed or crashed\./;
  assert.match((await answers(path.join(golden, '4.9.7')))[0]!, away);
  // The master's own logs give the same result without the NameServer's logs.
  assert.match((await answers(path.join(golden, '4.9.7/broker-a-0')))[0]!, away);
});

for (const release of ['5.1.4', '5.3.3', '5.5.0'])
  test(`masters, times and causes derived from the logs of ${release} match those that the lab recorded`, async () => {
    assert.ok(assertMatchesLabTimeline(await explain([path.join(golden, release)]), path.join(golden, release)) > 0);
  });

test('a leader change in a DLedger group is reported as a failover', async () => {
  assert.deepEqual(await answers(path.join(golden, '4.9.7-dledger')), [
    'broker-a had 1 failover, starting from 127.0.0.1:28409: at 16:55:03 127.0.0.1:28414 took over because 127.0.0.1:28409 was killed or crashed.',
  ]);
});

for (const release of ['4.9.7', '4.9.7-dledger'])
  test(`IPv6 addresses give the same timeline as IPv4 addresses for ${release}`, async () => {
    const plain = '127.0.0.1:';
    const ipv6 = '[fd00:0:0:0:0:0:0:1]:';
    await using other = await changed((file, text) => writeFileSync(file, text.replaceAll(plain, ipv6)), release);
    const before = await answers(path.join(golden, release));
    assert.deepEqual(
      await answers(other.path),
      before.map((line) => line.replaceAll(plain, ipv6)),
    );
  });

const since = (time: string) => (file: string, text: string) => {
  const lines = text.split('\n');
  const begin = lines.findIndex((line) => line.startsWith('2026-') && line.slice(11, 19) >= time);
  writeFileSync(file, begin < 0 ? '' : lines.slice(begin).join('\n'));
};

for (const [time, wanted] of [
  [
    '16:54:38',
    'broker-a had 1 failover, starting from 127.0.0.1:28409: at 16:55:03 broker-a-2 took over because 127.0.0.1:28409 was killed or crashed.',
  ],
  [
    '16:54:41',
    'broker-a: broker-a-2 was elected at 16:55:03 (the DLedger group elected it). These logs show no earlier master.',
  ],
  ['16:55:04', 'broker-a: these logs do not show which broker was master.'],
] as const)
  test(`DLedger logs that begin at ${time} yield only the masters that the remaining lines show`, async () => {
    await using late = await changed(since(time), '4.9.7-dledger');
    assert.deepEqual(await answers(late.path), [wanted]);
  });

test('a master is not reported as unavailable for the time before its logs begin', async () => {
  await using late = await changed(since('16:53:22'), '4.9.7');
  assert.match((await answers(path.join(late.path, 'broker-a-0')))[0]!, / was unavailable from 16:53:22 to 16:53:30, /);
});

test('the log of a broker that crashed a thousand times is explained within seconds', { timeout: 5000 }, async () => {
  await using temporary = await temporaryFolder();
  const lives = Array.from({ length: 1000 }, (_, i) => {
    const time = new Date(Date.UTC(2026, 0, 1) + i * 60_000).toISOString().slice(0, 19).replace('T', ' ');
    return [
      'rocketmqHome=/opt/rocketmq',
      'last shutdown abnormally, store path root dir: /data/store',
      `Begin to change to master, brokerName:broker-a, replicas:mq-a-0:10911, new Epoch:${i + 1}`,
      'The broker[broker-a, mq-a-0:10911] boot success.',
    ].map((message) => `${time} INFO main - ${message}\n`);
  });
  writeFileSync(path.join(temporary.path, 'broker.log'), lives.flat().join(''));
  const [group] = (await explain([temporary.path])).groups;
  assert.equal(group!.terms.length, 1000);
});

test('each entry of eventLines occurs in the golden logs of exactly the releases that it lists', () => {
  const logs = findLogs([golden])
    .logs.filter(({ name }) => /^\d/.test(name))
    .map(({ name, path: file }) => {
      const lines = readFileSync(file, 'utf8').split('\n');
      return { release: /^[\d.]+/.exec(name)![0], messages: lines.map((line) => line.replace(/^.*? - /, '')) };
    });
  const found = Object.entries<EventLine>(eventLines).map(([name, { begins, has }]) => {
    const isIt = (message: string) => message.startsWith(begins) && (has === undefined || has.test(message));
    const writers = logs.filter(({ messages }) => messages.some(isIt)).map(({ release }) => release);
    return [name, [...new Set(writers)].sort()];
  });
  const listed = Object.entries<EventLine>(eventLines).map(([name, { seen }]) => [name, seen]);
  assert.deepEqual(Object.fromEntries(found), Object.fromEntries(listed));
});

test('compressed and rotated files with Windows line endings give the same result', async () => {
  await using packed = await changed((file, text) => {
    const lines = text.split('\n');
    const half = Math.floor(lines.length / 2);
    writeFileSync(file.replace('.log', '.1.log.gz'), gzipSync(`${lines.slice(0, half).join('\r\n')}\r\n`));
    writeFileSync(file, lines.slice(half).join('\r\n'));
  });
  assert.deepEqual(await answers(packed.path), [summary]);
});

test('a broker that restarts with a new address is recognized as the same broker', async () => {
  const now = (line: string) =>
    line.slice(11, 19) < '16:41:20' ? line : line.replaceAll('broker-a-0:22005', 'new:10911');
  await using moved = await changed((file, text) => {
    writeFileSync(file, text.split('\n').map(now).join('\n'));
  }, '5.5.0');
  const [group] = (await explain([moved.path])).groups;
  assert.match(
    groupSummary(group!),
    /at 16:41:19 \S+ took over because broker-a-0:22005 was killed or crashed; .* new:10911 /,
  );
  assert.equal(group!.losses.length, 2);
});

test('clock skew is corrected and reported', async () => {
  const later = (line: string) =>
    line.replace(/^2026-12-22 16:(\d\d)/, (_, minute: string) => `2026-12-22 17:${minute}`);
  await using shifted = await changed((file, text) => {
    if (file.includes('broker-a-1')) writeFileSync(file, text.split('\n').map(later).join('\n'));
  });
  const incident = await explain([shifted.path]);
  assert.deepEqual(incident.groups.map(groupSummary), [summary]);
  assert.match(verboseText(incident), /\n {2}broker-a-1 is 3600 s ahead; its times are corrected in the timeline/);
});

test('epochs reused by controllers that lost their data are not mistaken for clock skew', async () => {
  await using twice = await changed((file, text) => {
    writeFileSync(file.replace('.log', '.1.log'), text.replaceAll('2026-12-22', '2026-12-19'));
  });
  const { clocks, groups } = await explain([twice.path]);
  assert.deepEqual(clocks, []);
  assert.equal(groups[0]!.terms.length, 6);
  rmSync(path.join(twice.path, 'controller-0'), { recursive: true });
  cpSync(path.join(folder, 'controller-0'), path.join(twice.path, 'controller-0'), { recursive: true });
  const unreached = await explain([twice.path]);
  assert.deepEqual(unreached.clocks, []);
  assert.deepEqual(
    unreached.groups[0]!.terms.map(({ epoch, cause }) => `${epoch} ${cause}`),
    ['1 first', '2 ended', '3 unknown', '1 first', '2 ended', '3 silent'],
  );
});

test('a broker that was stopped, restarted and then killed is reported as killed', async () => {
  const stop = '2026-12-22 16:37:40 INFO Thread-17 - Shutdown hook was invoked, 1\n';
  await using twice = await changed((file, text) => {
    if (file.endsWith('broker.log')) writeFileSync(file, stop + text);
  });
  assert.deepEqual(await answers(twice.path), [summary]);
});

test("logs of other processes in a broker's folder do not count as activity of the broker", async () => {
  await using shared = await changed((file, text) => {
    // While broker-a-1 is paused, the controller writes every second.
    const beats = [39, 40, 41, 42, 43].map((second) => `2026-12-22 16:38:${second} INFO main - beat\n`).join('');
    if (file.endsWith('controller.log')) writeFileSync(file.replace('controller-0', 'broker-a-1'), text + beats);
    if (file.endsWith('controller.log')) rmSync(file);
  });
  assert.deepEqual(await answers(shared.path), [summary]);
});

test('without controller logs, the summary says when the reason for a failover is unknown', async () => {
  const [line] = await answers(path.join(folder, 'broker-a-0'), path.join(folder, 'broker-a-1'));
  assert.match(line!, /at 16:38:15 broker-a-1:14009 took over because broker-a-0:14005 was killed or crashed/);
  assert.match(line!, /at 16:38:41 broker-a-0:14005 took over: no controller log here gives the reason/);
});

for (const [what, stored] of [
  ['missing', ''],
  ['of the same second', '2026-12-22 16:38:15$1\n'],
] as const)
  test(`no data loss is reported when the SyncStateSet change before an election is ${what}`, async () => {
    await using odd = await changed((file, text) => {
      writeFileSync(file, text.replace(/^2026-12-22 16:38:09(.* run event alterSyncStateSet, .*)\n/m, stored));
    });
    const losses = (await explain([odd.path])).groups[0]!.losses.map(({ text }) => text);
    assert.deepEqual([losses.length, losses.filter((text) => / became master without /.test(text))], [1, []]);
  });

test('the election of a master outside the SyncStateSet is reported as possible data loss', async () => {
  await using unclean = await changed((file, text) => {
    writeFileSync(file, text.replace('newSyncStateSet=[1, 2]', 'newSyncStateSet=[1, 3]'));
  });
  const [loss] = (await explain([unclean.path])).groups[0]!.losses;
  assert.match(loss!.text, /^broker-a-1:14009 became master without being in the SyncStateSet/);
});

test('an election whose reason is missing from the controller log is not attributed to an operator or a new controller', async () => {
  const leads = '2026-12-22 16:38:13 INFO main - Controller n0 change role to leader, try process a initial proposal\n';
  for (const line of ['', leads]) {
    await using dropped = await changed((file, text) => {
      const kept = text.split('\n').filter((logLine) => !/ inactive, broker /.test(logLine));
      writeFileSync(file, (file.endsWith('controller.log') ? line : '') + kept.join('\n'));
    });
    assert.deepEqual(await answers(dropped.path), [summary]);
  }
});

test('an election is attributed to an operator even right after a controller that knows the master became leader', async () => {
  const leads = '2026-12-22 16:51:02 INFO main - Controller n0 change role to leader, try process a initial proposal\n';
  await using later = await changed((file, text) => {
    if (file.endsWith('controller.log')) writeFileSync(file, leads + text);
  }, '5.1.4');
  assert.equal((await explain([later.path])).groups[0]!.terms.at(-1)!.cause, 'asked');
});

test('control characters in log lines are escaped, and secrets are masked', async () => {
  await using odd = await changed((file, text) => {
    const line = '2026-12-22 16:38:20 ERROR main - odd \u001b[2J\u202e: secretKey=abc123\n';
    if (file.endsWith('store.log')) writeFileSync(file, line.repeat(50) + text);
  });
  const shown = verboseText(await explain([odd.path]));
  assert.match(shown, /odd \\u001b\[2J\\u202e:/);
  assert.ok(!shown.includes('abc123') && !shown.includes('\u001b'));
});

test("control characters in the address of a group's only master are escaped", async () => {
  await using odd = await changed((file, text) => {
    writeFileSync(file, text.replaceAll(/broker-a-[01]:\d+/g, 'odd\u001b[2J:10911'));
  });
  assert.deepEqual(await answers(odd.path), [
    'broker-a had one master: odd\\u001b[2J:10911. In 1 place, acknowledged messages may have been lost.',
  ]);
});

test('a file that cannot be opened is reported, and the others are read', async () => {
  await using closed = await changed(() => undefined);
  const file = path.join(closed.path, 'closed.log');
  // A socket cannot be read as a file even by root, who ignores permissions.
  const socket = createServer().listen(file);
  await once(socket, 'listening');
  const incident = await explain([closed.path, file]);
  socket.close();
  assert.deepEqual(incident.groups.map(groupSummary), [summary]);
  assert.match(incident.problems.join('\n'), /^closed\.log was not read: /);
});

test('logs in UTF-16, as PowerShell writes them, are refused with that cause', async () => {
  await using wide = await changed((file, text) => writeFileSync(file, Buffer.from(`\ufeff${text}`, 'utf16le')));
  await assert.rejects(answers(wide.path), /it is in UTF-16: save it as UTF-8/);
});

test('input without any RocketMQ log line is rejected', async () => {
  await using strange = await changed((file) => writeFileSync(file, 'We have set allAckInSyncStateSet=true.\n'));
  await assert.rejects(explain([strange.path]), /^SetupError: No RocketMQ log lines were found in /);
});

test('lines with an invalid timestamp are ignored', async () => {
  await using odd = await changed((file, text) => writeFileSync(file, text.replaceAll(' 16:38:15', ' 16:38:75')));
  assert.match((await answers(odd.path))[0]!, /^broker-a had one master: broker-a-0:14005\./);
});

test('a damaged file is read up to the damage, and files without log lines are reported', async () => {
  await using damaged = await changed((file, text) => {
    if (file.endsWith('controller.log')) writeFileSync(`${file}.gz`, gzipSync(text).subarray(0, 300));
  });
  writeFileSync(path.join(damaged.path, 'notes.txt'), 'nothing that a server writes\n');
  const shown = verboseText(await explain([damaged.path]));
  assert.match(shown, /controller\.log\.gz (can be read only up to line \d+|was not read): /);
  assert.match(shown, /no RocketMQ log lines in notes\.txt\n/);
});

test('a very long line is truncated, which is reported only if the line is a timeline event', async () => {
  await using logs = await changed((file, text) => {
    const padding = 'x'.repeat(maxLogLineLength);
    const cut = `2026-12-22 16:38:20 INFO main - local epoch entries is ${padding} endOffset=1}]`;
    if (file.includes('broker-a-0') && file.endsWith('store.log'))
      writeFileSync(file, `2026-12-22 16:38:20 INFO main - ${padding.repeat(9)}\n${cut}\n${text}`);
  });
  const { problems, groups } = await explain([logs.path]);
  assert.deepEqual(problems, [
    'broker-a-0/rocketmqlogs/store.log:2 is longer than 262144 characters: only its beginning was read',
  ]);
  assert.deepEqual(groups.map(groupSummary), [summary]);
});

test('a folder that cannot be read is reported, and the others are read', async (t) => {
  await using logs = await changed(() => undefined);
  chmodSync(logs.path, 0o755);
  mkdirSync(path.join(logs.path, 'lost+found'), { mode: 0 });
  symlinkSync('lost+found/broker.log', path.join(logs.path, 'linked.log'));
  // Root ignores permissions, so switch to an unprivileged user.
  const isRoot = process.geteuid?.() === 0;
  if (isRoot) process.seteuid!(65_534);
  const restore = () => isRoot && process.seteuid!(0);
  t.after(restore);
  const found = findLogs([logs.path]);
  assert.throws(() => findLogs([path.join(logs.path, 'lost+found')]), /^SetupError: .*permission denied/);
  restore();
  chmodSync(path.join(logs.path, 'lost+found'), 0o700);
  assert.deepEqual(found.unread, [
    'linked.log was not read: permission denied',
    'lost+found was not read: permission denied',
  ]);
  assert.equal(found.logs.length, findLogs([folder]).logs.length);
});
