import assert from 'node:assert/strict';
import { chmodSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import type { Log } from '../../base/log.ts';
import { silentLog } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { brokerConfig } from '../../config/broker.ts';
import { signedFields } from '../../remoting/signing.ts';
import type { Connection, ExtFields, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { combineGuards } from '../access-control.ts';
import { temporaryHome } from './home.fixture.ts';
import { openAccounts } from './open.ts';
import { RequestCode } from '../../remoting/codes.ts';

const plain = 'conf/plain_acl.yml';
const team = 'conf/acl/team/a.yml';
const admin = { accessKey: 'admin01', secretKey: 'hidden-admin' };
const adminText = `# who runs it\n- accessKey: admin01\n  secretKey: hidden-admin\n  admin: true\n`;
const worker = { accessKey: 'worker1', secretKey: 'hidden-worker' };
const workerText = (more = '') => `- accessKey: worker1\n  secretKey: hidden-worker\n${more}`;

interface Asking {
  readonly as?: { readonly accessKey: string; readonly secretKey: string };
  readonly from?: string;
  readonly isForwarded?: boolean;
  readonly body?: string;
}

/** `ask` returns the response of access control, or null if the request passes through. */
function control(files: Readonly<Record<string, string>>, release: Release = 'new', log: Log = silentLog) {
  const home = temporaryHome(files);
  const clock = new ManualClock(1_700_000_000_000);
  const config = brokerConfig(release, { rocketmqHome: home.path, brokerIP1: '127.0.0.1', brokerClusterName: 'C' });
  const parts = { release, log, clock, brokerAddress: '127.0.0.1:10911', config: () => config };
  const opened = openedOr(
    () => home[Symbol.dispose](),
    () => openAccounts({ ...parts, disk: null as never, topicAt: () => null }),
  );
  opened.start();
  const guard = combineGuards([opened])!;
  const ask = (
    code: number,
    fields: ExtFields = {},
    { as, from = '10.0.0.1:5', isForwarded = false, body }: Asking = {},
  ) => {
    const bytes = body === undefined ? null : Buffer.from(body);
    const extFields = as === undefined ? fields : signedFields(fields, bytes, as);
    const request = { code, extFields, body: bytes, version: 500, flag: 0 } as unknown as RemotingCommand;
    const connection = { remoteAddress: from, isForwarded } as Connection;
    return (
      guard(request, connection) ?? ((opened.handlers[code]?.(request, connection) ?? null) as ResponseInit | null)
    );
  };
  return { ...home, clock, ask, text: (name: string) => readFileSync(path.join(home.path, name), 'utf8') };
}

function openedOr<T>(cleanUp: () => void, open: () => T): T {
  try {
    return open();
  } catch (thrown) {
    cleanUp();
    throw thrown;
  }
}

const remark = (answer: ResponseInit | null) =>
  answer?.remark?.replace('org.apache.rocketmq.acl.common.AclException: ', '');

test('an invalid ACL file prevents startup, and the error gives the location but no secret', () => {
  const key = 'accessKey: worker1\n  secretKey: hidden-worker\n  ';
  const errors: readonly (readonly [string, RegExp])[] = [
    [
      'accounts:\n- accessKey: worker1\n  secretKey: hidden',
      /plain_acl\.yml, account worker1: secretKey must have more than 6/,
    ],
    ['accounts:\n- secretKey: hidden-worker', /account 1: accessKey must have/],
    [`accounts:\n- ${key}whiteRemoteAddress: 10.0.0.0/24`, /worker1: whiteRemoteAddress: "10\.0\.0\.0\/24" is neither/],
    [`accounts:\n- ${key}admin: hidden`, /worker1: admin must be true or false/],
    [`accounts:\n- ${key}topicPerms: [orders]`, /"orders" is not of the form name=PUB\|SUB/],
    [`accounts:\n- ${key}topicPerm: [orders=PUB]`, /there is no key "topicPerm"/],
    ['globalWhiteRemoteAddresses: [broker-a]', /globalWhiteRemoteAddresses: "broker-a" is neither/],
    ['accounts: hidden', /accounts is no list/],
    ['accounts:\n- hidden', /account 1 is no map/],
    ['accounts:\n\t- {secretKey: hidden', /plain_acl\.yml:\d is no YAML/],
  ];
  for (const [text, expected] of errors)
    assert.throws(
      () => control({ [plain]: text }),
      (thrown: Error) => expected.test(thrown.message) && !thrown.message.includes('hidden'),
      text,
    );
  assert.throws(() => control({}), { code: 'CONFIG_FILE_MISSING' });
});

test('a missing plain_acl.yml is created empty, and all requests are refused', () => {
  using broker = control({ 'conf/broker.conf': '' });
  assert.equal(broker.text(plain), '');
  assert.equal(statSync(path.join(broker.path, plain)).mode & 0o777, 0o600);
  assert.equal(remark(broker.ask(RequestCode.GET_BROKER_CONFIG, {}, { as: worker })), 'No acl config for worker1');
});

test('-Drocketmq.acl.plain.file names another file for new accounts', (t) => {
  const former = process.env.JAVA_OPT_EXT;
  t.after(() => {
    if (former === undefined) delete process.env.JAVA_OPT_EXT;
    else process.env.JAVA_OPT_EXT = former;
  });
  process.env.JAVA_OPT_EXT = '-Xmx1g -Drocketmq.acl.plain.file=conf/rules.yml';
  using broker = control({ 'conf/rules.yml': `accounts:\n${adminText}` });
  assert.equal(broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {}, { as: admin }), null);
});

test('changed ACL files take effect within 5 s, and an invalid file only once it is corrected', () => {
  const lines: string[] = [];
  const log = {
    ...silentLog,
    error: (fields: object, text: string) => lines.push(JSON.stringify(fields) + text),
  } as Log;
  using broker = control({ [plain]: `accounts:\n${adminText}`, [team]: `accounts:\n${workerText()}` }, 'new', log);
  const ask = () => remark(broker.ask(RequestCode.SEND_MESSAGE, { topic: 'orders' }, { as: worker })) ?? 'served';
  assert.equal(ask(), 'No default permission for topic:orders');
  const change = (text: string) => {
    broker.write(team, text);
    broker.clock.advance(5000);
    return ask();
  };
  assert.equal(change(`accounts:\n${workerText('  defaultTopicPerm: PUB\n')}`), 'served');
  assert.equal(change('accounts:\n- accessKey: worker1\n  secretKey: hidden\n'), 'served');
  assert.match(lines.join(), /team.a\.yml, account worker1: secretKey must have more than 6 characters/);
  assert.doesNotMatch(lines.join(), /hidden/);
  assert.equal(change(`accounts:\n${workerText('  topicPerms: [orders=SUB]\n')}`), 'No permission for topic:orders');
  assert.equal(change(''), 'No PlainAccessResource for accessKey=worker1');
  broker.write('conf/acl/b.yaml', `accounts:\n${workerText('  defaultTopicPerm: PUB\n')}`);
  assert.equal(change(''), 'served');
});

test('addresses removed from the allow list lose their access', () => {
  using broker = control({ [plain]: `accounts:\n${adminText}` });
  const ask = (more: Asking = {}) => remark(broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {}, more)) ?? 'served';
  const unsigned = 'No accessKey is configured';
  assert.equal(ask(), unsigned);
  broker.write(plain, 'globalWhiteRemoteAddresses: [10.0.0.1, "::1"]\n');
  broker.clock.advance(5000);
  assert.deepEqual([ask(), ask({ from: '::ffff:10.0.0.1:5' }), ask({ from: '::1:5' })], ['served', 'served', 'served']);
  assert.deepEqual([ask({ from: '10.0.0.2:5' }), ask({ isForwarded: true })], [unsigned, unsigned]);
  broker.write(plain, 'globalWhiteRemoteAddresses: []\n');
  broker.clock.advance(5000);
  assert.equal(ask(), unsigned);
});

test("an admin's account update takes effect at once, is saved, and changes only the fields sent", () => {
  for (const release of ['old', 'new'] as const) {
    using broker = control(
      {
        [plain]: `accounts:\n${adminText}`,
        [team]: `# the team\naccounts:\n${workerText('  defaultTopicPerm: SUB # reads\n')}`,
      },
      release,
    );
    chmodSync(path.join(broker.path, team), 0o640);
    const asks = (code: number, fields: ExtFields) => broker.ask(code, fields, { as: admin });
    const send = (as = worker) => remark(broker.ask(RequestCode.SEND_MESSAGE, { topic: 'orders' }, { as })) ?? 'served';
    const sent = { ...worker, topicPerms: 'orders=PUB,bills=SUB' };
    assert.equal(
      remark(broker.ask(RequestCode.UPDATE_AND_CREATE_ACL_CONFIG, sent, { as: worker })),
      'Need admin permission for request code=50, but accessKey=worker1 is not',
    );
    assert.equal(send(), 'No default permission for topic:orders');
    assert.equal(asks(RequestCode.UPDATE_AND_CREATE_ACL_CONFIG, sent)?.code, 0);
    assert.equal(send(), 'served');
    assert.match(
      broker.text(team),
      /^# the team\n[^]*defaultTopicPerm: SUB # reads\n[^]*- 'orders=PUB'\n[^]*counter: 1\n/,
    );
    assert.equal(statSync(path.join(broker.path, team)).mode & 0o777, 0o640);
    const other = { accessKey: '0123456', secretKey: '0123456701' };
    assert.equal(asks(RequestCode.UPDATE_AND_CREATE_ACL_CONFIG, { ...other, defaultTopicPerm: 'PUB' })?.code, 0);
    assert.equal(send(other), 'served');
    broker.clock.advance(5000);
    assert.equal(send(other), 'served');
    assert.match(broker.text(plain), /# who runs it[^]*'0123456701'/);
    assert.equal(asks(RequestCode.DELETE_ACL_CONFIG, { accessKey: other.accessKey })?.code, 0);
    assert.equal(send(other), 'No acl config for 0123456');
    assert.equal(asks(RequestCode.DELETE_ACL_CONFIG, { accessKey: other.accessKey })?.code, 210);
    assert.equal(
      asks(RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG, { globalWhiteAddrs: '10.0.0.*,10.1.0.1' })?.code,
      0,
    );
    assert.equal(broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC), null);
    assert.deepEqual(
      [
        asks(RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG, { globalWhiteAddrs: 'x' })?.code,
        asks(RequestCode.UPDATE_AND_CREATE_ACL_CONFIG, { ...worker, whiteRemoteAddress: 'x' })?.code,
      ],
      [211, 209],
    );
    for (const file of ['/etc/hosts', 'conf/tools.yml', `${broker.path}/conf/acl/../tools.yml`])
      assert.equal(
        asks(RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG, { globalWhiteAddrs: '*', aclFileFullPath: file })?.code,
        211,
      );
  }
});

test('topic permissions apply equally to every request code', () => {
  using broker = control({
    [plain]: `accounts:\n${workerText('  topicPerms: [mine=PUB|SUB]\n  groupPerms: [g=SUB]\n')}`,
  });
  const served = (code: number, fields: ExtFields, body?: string) =>
    broker.ask(code, fields, { as: worker, ...(body !== undefined && { body }) }) === null;
  for (const [topic, expected] of [
    ['mine', true],
    ['other', false],
  ] as const) {
    for (const code of [RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE, RequestCode.SEND_REPLY_MESSAGE_V2])
      assert.equal(served(code, { b: topic }), expected, `${code} ${topic}`);
    for (const code of [RequestCode.SEND_MESSAGE, RequestCode.SEND_REPLY_MESSAGE, RequestCode.RECALL_MESSAGE])
      assert.equal(served(code, { topic }), expected, `${code} ${topic}`);
    for (const code of [
      RequestCode.PULL_MESSAGE,
      RequestCode.UPDATE_CONSUMER_OFFSET,
      RequestCode.POP_MESSAGE,
      RequestCode.ACK_MESSAGE,
      RequestCode.PEEK_MESSAGE,
      RequestCode.CHANGE_MESSAGE_INVISIBLETIME,
      RequestCode.NOTIFICATION,
    ])
      assert.equal(served(code, { topic, consumerGroup: 'g' }), expected, `${code} ${topic}`);
    const consumerDataSet = [{ groupName: 'g', subscriptionDataSet: [{ topic }] }];
    assert.equal(served(34, {}, JSON.stringify({ consumerDataSet })), expected);
  }
  assert.deepEqual([served(325, { b: 'C_REPLY_TOPIC' }), served(310, { b: 'C_REPLY_TOPIC' })], [true, false]);
  assert.deepEqual([served(310, { b: '%RETRY%g' }), served(310, { b: '%RETRY%h' })], [true, false]);
  assert.deepEqual([served(310, {}), served(34, {}, '{')], [false, false]);
});
