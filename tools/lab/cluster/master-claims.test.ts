import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MasterClaims } from './master-claims.ts';

/** Takes reports such as `master 3 at 250`, and returns those that are claims. `restart` gives the broker a new process. */
function claimsAmong(...reports: string[]) {
  const claims = new MasterClaims(() => 5_000);
  let pid = 1;
  return reports.filter((report) => {
    if (report === 'restart') {
      pid++;
      return false;
    }
    const [role, epoch, , atMs] = report.split(' ');
    return claims.isClaim({ broker: 'a', pid, isMaster: role === 'master', epoch: Number(epoch), atMs: Number(atMs) });
  });
}

test('a promoted slave claims its own epoch at once, and not the copied one that it shows before', () => {
  const claims = claimsAmong('slave 3 at 0', 'master 3 at 250', 'master 4 at 750');
  assert.deepEqual(claims, ['master 4 at 750']);
});

test('a promoted slave that begins no larger epoch claims an old one once the role switch is over', () => {
  assert.deepEqual(claimsAmong('slave 3 at 0', 'master 3 at 4999', 'master 3 at 5000'), ['master 3 at 5000']);
});

test('a promoted slave that shows a lower epoch than it copied claims that at once', () => {
  assert.deepEqual(claimsAmong('slave 3 at 0', 'master 2 at 250'), ['master 2 at 250']);
});

test('the role of the configuration is no claim, however long the controllers assign none', () => {
  const claims = claimsAmong('slave 3 at 0', 'restart', 'master 3 at 9000', 'master 3 at 60000', 'master 4 at 60250');
  assert.deepEqual(claims, ['master 4 at 60250']);
});

test('a restarted master that rewrites its epoch claims the one before only if it stays there', () => {
  const rewriting = ['master 3 at 0', 'master 3 at 9000', 'master 2 at 9250'];
  assert.deepEqual(claimsAmong(...rewriting, 'master 3 at 9500'), []);
  assert.deepEqual(claimsAmong(...rewriting, 'master 2 at 14000'), ['master 2 at 14000']);
});

test('a master without an epoch claims nothing', () => {
  assert.deepEqual(claimsAmong('slave 0 at 0', 'master 0 at 9000', 'master 1 at 9250'), ['master 1 at 9250']);
});
