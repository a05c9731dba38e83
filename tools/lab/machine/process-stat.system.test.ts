import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { until } from '../../base/waiting/until.ts';
import { everyProcessStat, pidsWithVariable, processStat, serverCpuSeconds } from './process-stat.ts';
import { everyPsStat, psPidsWithVariable, psStat } from './ps.ts';

const sources = [['ps', psStat, everyPsStat, psPidsWithVariable] as const];
if (existsSync('/proc/self/stat')) sources.push(['/proc', processStat, everyProcessStat, pidsWithVariable] as never);

for (const [source, statOf, every, marked] of sources) {
  test(`${source} reports a process's start time, group, state and environment`, async () => {
    const value = `of ${process.pid}`.replace(' ', '-');
    const env = { ...process.env, SWITCHLAB_STAT: value };
    const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore', env });
    try {
      await once(child, 'spawn');
      const stat = statOf(child.pid!)!;
      assert.equal(stat.group, child.pid);
      assert.match(stat.start, /^\d+$/);
      assert.equal(stat.cpuSeconds, 0);
      const listed = every().find(({ group }) => group === child.pid)!;
      // On Linux, `ps` derives the start time from the boot time, which can vary by a second.
      assert.ok(Math.abs(Number(listed.start) - Number(stat.start)) <= 1);
      assert.deepEqual(marked('SWITCHLAB_STAT', value), [child.pid]);
      child.kill('SIGSTOP');
      const state = () => statOf(child.pid!)?.state;
      await until('it is stopped', state, (seen) => seen === 'T', { deadlineMs: 10_000 });
    } finally {
      child.kill('SIGKILL');
    }
    await once(child, 'exit');
    assert.equal(statOf(child.pid!), null);
  });
}

test("a server's CPU time includes the program that its start script runs", async () => {
  const script = spawn('sh', ['-c', `"${process.execPath}" -e 'for (;;);'; true`], { detached: true, stdio: 'ignore' });
  await once(script, 'spawn');
  try {
    const seconds = () => serverCpuSeconds(script.pid!);
    await until('the program has used CPU time', seconds, (used) => used >= 0.1, { deadlineMs: 30_000 });
    assert.ok(processStat(script.pid!)!.cpuSeconds < 0.1);
  } finally {
    process.kill(-script.pid!, 'SIGKILL');
  }
});
