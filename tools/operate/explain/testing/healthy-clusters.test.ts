import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { caseText, causeIds, explainFiles, explainText, logOf, verdicts, verboseText } from './text.fixture.ts';

const vote = (time: string) =>
  `${time} INFO [n1] [PARSE_VOTE_RESULT] cost=3 term=0 memberNum=3 allNum=1 acceptedNum=1 notReadyTermNum=0 biggerLedgerNum=0 alreadyHasLeader=false maxTerm=0`;
const follows = (time: string) => `${time} INFO [n1][ChangeRoleToFollower] from term: 1 leaderId: n0 and currTerm: 1`;
const begins = (time: string) => `${time} INFO rocketmqHome=/opt/mq`;
const refused = (time: string, address: string) => [
  `${time} WARN request failed`,
  `org.apache.rocketmq.remoting.exception.RemotingConnectException: connect to ${address} failed`,
];
const everyMinute = (hour: string, count: number) => Array.from({ length: count }, (_, i) => `${hour}:0${i}:00`);

test('one unreachable controller is not reported as an outage', async () => {
  assert.match(
    await caseText('one-controller-down'),
    /^Symptom: .* a controller \(10\.0\.0\.3:9878\).* maybe Only that controller is down\. Traffic is not affected/,
  );
});

test('lost votes are harmless once the member has a leader, possible in an excerpt, and likely if they last', async () => {
  const found = async (...lines: string[]) => verdicts(await explainText(logOf(...lines)))[0];
  assert.match((await found(vote('10:00:00'), follows('10:00:05')))!, /: harmless$/);
  assert.equal(await found(vote('10:00:00')), 'dledger-no-majority: possible');
  assert.equal(await found(...everyMinute('10', 5).map(vote)), 'dledger-no-majority: likely');
  assert.equal(await found(...everyMinute('10', 5).map(vote), follows('10:04:30')), 'dledger-no-majority: ended');
});

test('a fault that lasts is quoted by its own lines, and not by those of an earlier start', async () => {
  const { causes } = await explainText(
    logOf(vote('09:00:00'), follows('09:00:05'), 'tick', ...everyMinute('10', 5).map(vote)),
  );
  assert.deepEqual([causes[0]!.match.count, causes[0]!.match.places[0]!.line], [5, 4]);
});

test('errors about a server are side effects for as long as it is down, and causes while it runs', async () => {
  const client = logOf(
    ...everyMinute('10', 10).flatMap((time) => refused(time, '10.0.0.2:10911')),
    '11:00:00 INFO tick',
  );
  const broker = (lastLine: string) => logOf(begins('08:00:00'), `${lastLine} INFO tick`, begins('10:09:30'));
  assert.deepEqual(verdicts(await explainFiles({ 'client.log': client, 'broker.log': broker('10:00:00') })), [
    'broker-unreachable: harmless',
  ]);
  assert.deepEqual(verdicts(await explainFiles({ 'client.log': client, 'broker.log': broker('10:09:00') })), [
    'broker-unreachable: possible',
  ]);
});

test('an error in every start of a broker is not dismissed when the logs end there', async () => {
  const started =
    '10:00:02 INFO The broker[a, 10.0.0.1:10911] boot success. serializeType=JSON and name server is ns:9876';
  const log = logOf(
    begins('10:00:00'),
    '10:00:00 INFO brokerRole=ASYNC_MASTER',
    ...refused('10:00:01', 'ns:9876'),
    started,
  );
  for (const text of [log, log + log.replaceAll(' 10:00:', ' 10:01:')])
    assert.deepEqual(verdicts(await explainText(text)), ['namesrv-unreachable: possible']);
});

const golden = path.join(projectRoot, 'golden/logs/5.3.3');
const failovers = Object.fromEntries(
  globSync('**/*.log', { cwd: golden }).map((file) => [file, readFileSync(path.join(golden, file), 'utf8')]),
);
const sameDay = (...lines: string[]) => logOf(...lines).replaceAll('2026-01-05', '2026-12-22');

test('the starts of controllers and the calls of mqadmin during an upgrade do not come before a killed master', async () => {
  const incident = await explainFiles({
    ...failovers,
    'mq2/controller.log': sameDay(
      begins('16:20:00'),
      '16:30:00 INFO shutdown hook was invoked, 1 times.',
      begins('16:30:20'),
    ),
    'mq2/dledger.log': sameDay(
      vote('16:20:01'),
      vote('16:21:00'),
      follows('16:21:10'),
      vote('16:30:22'),
      follows('16:30:25'),
    ),
    'mq2/broker.log': sameDay(
      '16:30:01 WARN scanAvailableControllerAddresses remove unconnected address 10.0.0.2:9878',
      '16:38:16 WARN getConsumerGroupInfo failed, billing 10.0.0.9:39978',
      ...refused('16:38:17', '10.0.0.1:10911'),
    ),
    'mq1/tools_default.log': sameDay(
      '15:00:00 ERROR fetch name server address exception',
      'java.net.UnknownHostException: jmenv.tbsite.net',
    ),
  });
  assert.deepEqual(causeIds(incident), []);
  assert.match(verboseText(incident), /Result: broker-a had 2 failovers, .* was killed or crashed/);
});

test('a failover is printed before a cause that is only possible', async () => {
  const incident = await explainFiles({
    ...failovers,
    'client.log': sameDay('12:00:00 WARN sendDefaultImpl call timeout'),
  });
  assert.match(
    verboseText(incident),
    /Result: broker-a had 2 failovers.*\n.* do not prove its cause\. No broker responded/,
  );
});
