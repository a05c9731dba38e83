import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryHome } from '../../access/accounts/home.fixture.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';
import { type RecordedAclExchange, readAclExchanges, replayer } from './recorded.fixture.ts';

/** A recorded exchange, optionally preceded by a file edit that the broker has picked up. */
interface AccountsRecorded extends RecordedAclExchange {
  readonly edit?: { readonly file: string; readonly content: string };
}

const conf = (name: string) => readFileSync(new URL(`../../../golden/acl/conf/${name}`, import.meta.url), 'utf8');
const files = { 'conf/plain_acl.yml': conf('plain_acl.yml'), 'conf/acl/team.yml': conf('acl/team.yml') };

/** Masks the secret, which Apache RocketMQ echoes when it rejects one. */
function withoutSecret({ code, remark, body }: RecordedAclExchange['answer']): unknown {
  return [code, remark?.replace(/(?<=secretKey=)\S+/, '***'), body === undefined ? undefined : JSON.parse(body)];
}

/** Makes a suspended pull time out. During any other request a fast clock would time out the wait for the disk. */
function tickingDuringPull(clock: ManualClock, { answer }: RecordedAclExchange) {
  return answer.code === ResponseCode.PULL_NOT_FOUND ? setInterval(() => clock.advance(1000), 5) : null;
}

const releases = [
  ['old', '4.9.7'],
  ['new', '5.3.2'],
] as const;

for (const [release, version] of testVariants(releases)) {
  test(`${release}: ACL 1.0 accounts are enforced and updated as in Apache RocketMQ ${version}`, async (t) => {
    using home = temporaryHome(files);
    const clock = new ManualClock(Date.now());
    const config = { aclEnable: true, rocketmqHome: home.path, brokerClusterName: 'LabCluster' };
    await using broker = await startTestBroker(release, config, undefined, silentLog, clock);
    const play = replayer(t, broker.address);
    const exchanges = readAclExchanges(`acl1-${version}`) as AccountsRecorded[];
    assert.ok(exchanges.length > 90);
    for (const recorded of exchanges) {
      const { name, edit, answer } = recorded;
      if (edit !== undefined) {
        home.write(edit.file, edit.content);
        clock.advance(5000);
      }
      using _ticking = tickingDuringPull(clock, recorded);
      assert.deepEqual(withoutSecret(await play(recorded)), withoutSecret(answer), name);
    }
  });
}
