// Lines that look like the cause of an incident, but that other lines of the same logs refute.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explainFiles, explainText, logOf, verboseText } from './text.fixture.ts';

const address = (id: number) => `10.0.0.${id}:10911`;
const elected = (time: string, id: number, epoch: number) =>
  `${time} INFO Event queue run event electMaster, get the result ControllerResult{events=[ElectMasterEvent{newMasterElected=true, brokerName='a', newMasterBrokerId=${id}}], response=ElectMasterResponseHeader{masterBrokerId=${id}, masterAddress='${address(id)}', masterEpoch=${epoch}}}`;

test('an outage that a NameServer saw explains an election only if the master has not returned since', async () => {
  const broker = `BrokerIdentityInfo [clusterName=c, brokerAddr=${address(1)}]`;
  const gone = (time: string) => `${time} INFO unregisterBroker, remove addr from brokerAddrTable OK, ${broker}`;
  const back = `10:59:55 INFO new broker registered, ${broker} HAService: 10.0.0.1:10912`;
  const causeWith = async (namesrv: readonly string[], others = {}) => {
    const controller = logOf(elected('10:00:00', 1, 1), elected('11:00:00', 2, 2));
    const { groups } = await explainFiles({
      'c/controller.log': controller,
      'n/namesrv.log': logOf(...namesrv),
      ...others,
    });
    return groups[0]!.terms[1]!.cause;
  };
  assert.equal(await causeWith([gone('10:59:50')]), 'ended');
  assert.equal(await causeWith([gone('10:59:50'), back]), 'asked');
  assert.equal(await causeWith([gone('10:30:00')]), 'ended');
  assert.equal(await causeWith([gone('09:00:00')]), 'asked');
  const demotedAt = (time: string, ...before: string[]) => ({
    'b/broker.log': logOf(
      `10:00:00 INFO Begin to change to master, brokerName:a, replicas:${address(1)}, new Epoch:1`,
      ...before,
      `${time} INFO Begin to change to slave, brokerName=a, brokerId=1, newMasterBrokerId=2, newMasterAddress=${address(2)}, newMasterEpoch=2`,
    ),
  });
  assert.equal(await causeWith([gone('10:30:00')], demotedAt('11:00:00')), 'asked');
  assert.equal(await causeWith([gone('10:30:00')], demotedAt('11:05:00')), 'ended');
  const restarted = demotedAt('11:00:01', '10:59:55 INFO last shutdown abnormally');
  assert.equal(await causeWith([gone('10:30:00')], restarted), 'ended');
});

test('a broker whose loss began no election is not taken for the former master', async () => {
  const lost = [
    `10:00:00 INFO Channel [id: 0x1] inactive, broker a, addr:${address(3)}, id:3`,
    '10:00:00 INFO Controller Manager received broker inactive event, clusterName: c, brokerName: a, brokerId: 3',
  ];
  const ignored = '10:00:01 WARN The broker with brokerId: 3 in broker-set: a has been inactive';
  const election = elected('10:00:01', 1, 5);
  const blames = async (lines: readonly string[], follower: readonly string[] = []) => {
    const { groups } = await explainFiles({
      'c0/controller.log': logOf(...lines),
      'c1/controller.log': logOf(...follower),
    });
    return groups[0]!.terms.at(-1)!.why.includes(address(3));
  };
  assert.equal(await blames([...lost, ignored, election]), false);
  assert.equal(await blames([...lost, election, ignored]), true);
  assert.equal(await blames([...lost, election], [ignored.replace('10:00:01', '10:00:00')]), true);
});

test('a full disk is over once the broker has marked the same disk ok, and not full again', async () => {
  const full = (time: string) => `${time} ERROR physic disk maybe full soon 0.95, so mark disk full`;
  const ok = (disk: string) => `10:00:10 INFO ${disk} disk space OK 0.15, so mark disk ok`;
  const report = async (...lines: string[]) => verboseText(await explainText(logOf(...lines)));
  assert.match(await report(full('10:00:00'), ok('physic')), /Earlier problem/);
  assert.match(await report(full('10:00:00'), ok('logics')), /^Likely cause/);
  assert.match(await report(full('10:00:00'), ok('physic'), full('10:00:10')), /^Likely cause/);
});

test('a read at the very end of a full file is not a lost end of the log', async () => {
  const line = (offset: number) =>
    `10:00:00 WARN Offset not matched. Request offset: ${offset}, firstOffset: 0, lastOffset: 1024, mappedFileSize: 1024`;
  const incident = (...offsets: number[]) => explainText(logOf(...offsets.map(line)));
  assert.doesNotMatch(verboseText(await incident(1024)), /maybe +The log has lost its end/);
  assert.match(verboseText(await incident(1024)), /maybe +The last file is full[^]*maybe +A message did not fit/);
  assert.match(verboseText(await incident(1024, 1200)), /maybe +The log has lost its end/);
});

test('an unexpected exception is quoted below an error that healthy brokers log', async () => {
  const error = '10:00:00 ERROR Error happen when change SyncStateSet, oldSyncStateSet:[1, 2], newSyncStateSet:[1, 2]';
  const report = async (exception: string) => verboseText(await explainText(logOf(error, exception).repeat(15)));
  assert.match(await report('java.lang.ClassCastException: a'), /ClassCastException/);
  assert.doesNotMatch(await report('java.util.concurrent.TimeoutException: null'), /TimeoutException/);
});

test('a replica that another one displaces from the SyncStateSet is not called slow', async () => {
  const stored = (members: string) =>
    `10:00:01 INFO Event queue run event alterSyncStateSet, get the result ControllerResult{events=[AlterSyncStateSetEvent{brokerName='a', newSyncStateSet=[${members}]}]}`;
  const { groups } = await explainText(logOf(elected('10:00:00', 1, 1), ...['1, 2', '1, 3', '1'].map(stored)));
  const left = groups[0]!.setChanges.filter(({ text }) => text.includes(' left '));
  assert.deepEqual(
    left.map(({ text }) => text.includes('keep up')),
    [false, true],
  );
});
