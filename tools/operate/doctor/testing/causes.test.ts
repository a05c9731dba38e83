import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { file } from './cluster.fixture.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { rules } from '../rules/index.ts';

/** The root causes, as `path:line rule/case`, in a cluster of broker files with these texts. */
function causes(texts: Readonly<Record<string, string>>, version?: string): string[] {
  const files = Object.entries(texts).map(([path, text]) => {
    const more = parseProperties(Buffer.from(text).toString('latin1'), path);
    return file(path, 'broker', {}, { more, ...(version === undefined ? {} : { version, assumed: true }) });
  });
  return diagnose(new Deployment(files))
    .filter(({ follows }) => follows === null)
    .map(({ rule, caseName, file: path, line }) => `${path}:${line} ${rule.id}/${caseName}`);
}

const elected = (mode: string) => `brokerClusterName=c
brokerName=a
brokerId=-1
brokerRole=SLAVE
brokerIP1=10.0.0.1
namesrvAddr=10.0.0.9:9876
${mode}
controllerAddr=10.0.0.9:9878
storePathRootDir=/data/a`;

for (const [line, found] of [
  ['enableControllerMode=true ', 'D6/value'],
  ['enableControllerMode=yes', 'D6/value'],
  ['enableControllerMode=1', 'D6/value'],
  ['enableControllerMode=true # on', 'D6/comment'],
  ['enableControllerMode="true"', 'D71/quotes'],
  ['"enableControllerMode"="true"', 'D71/quotes'],
  ['enableControllermode=true', 'D6/misspelled'],
  ['enableControlerMode=true', 'D6/misspelled'],
  ['enableControllerMode＝true', 'D70/key'],
  ['enableControllerMode=true;', 'D72/mark'],
  ['export enableControllerMode=true', 'D72/prefix'],
  ['autoCreateTopicEnable=false enableControllerMode=true', 'D72/second'],
  ['autoCreateTopicEnable=false\\\nenableControllerMode=true', 'D72/swallowed'],
  ['enableControllerMode=ture', 'D6/value'],
  ['enableControllerMode=true\u00a0', 'D70/value'],
  ['controllerMode=true', 'D6/misspelled'],
  ['enableControllerMode=true\nenableControllerMode=false', 'D6/twice'],
  ['#enableControllerMode=true', 'D7/mode-missing'],
  ['//enableControllerMode=true', 'D7/mode-missing'],
  ['', 'D7/mode-missing'],
] as const)
  test(`the ineffective controller mode line "${line}" is the only root cause`, () => {
    const place = found === 'D7/mode-missing' && line === '' ? 8 : 7;
    assert.deepEqual(causes({ 'b.conf': elected(line) }), [`b.conf:${place} ${found}`]);
  });

test('a broker with controller mode turned off gets a finding about its fixed role', () => {
  const found = ['b.conf:3 D8/slave-id', 'b.conf:8 D7/mode-off'];
  assert.deepEqual(causes({ 'b.conf': elected('enableControllerMode=false') }), found);
});

const member = (number: number, line: string) => `brokerName=a
brokerIP1=10.0.0.${number + 1}
brokerIP2=10.0.0.${number + 1}
namesrvAddr=10.0.0.9:9876
${line}
dLegerGroup=a
dLegerPeers=n0-10.0.0.1:40911;n1-10.0.0.2:40911;n2-10.0.0.3:40911
dLegerSelfId=n${number}
storePathRootDir=/data/a`;

const plain = (name: string, id: number, line: string) => `brokerName=${name}
brokerId=${id}
brokerIP1=10.0.0.${id + 1}
brokerIP2=10.0.0.${id + 1}
${line}
slaveReadEnable=true
storePathRootDir=/data/a`;
const namesrv = 'namesrvAddr=10.0.0.9:9876\n';
const users = `authorizationEnabled=true
authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
initAuthenticationUser={"username":"operator","password":"not-so-secret"}`;

for (const [what, texts, found, version] of [
  [
    'enableDLegerCommitLog with a blank',
    { a: member(0, 'enableDLegerCommitLog=true '), b: member(1, 'enableDLegerCommitLog=true ') },
    'a:5 D6/value',
  ],
  ['enableDLegerCommitLog in comments', { a: member(0, '#enableDLegerCommitLog=true') }, 'a:5 D26/off'],
  [
    'brokerRole in small letters',
    { a: plain('a', 0, namesrv), b: plain('a', 1, `${namesrv}brokerRole=slave`) },
    'b:6 D6/value',
  ],
  [
    'brokerRole in a comment',
    { a: plain('a', 0, namesrv), b: plain('a', 1, `${namesrv}# brokerRole = SLAVE`) },
    'b:6 D8/second-master',
  ],
  ['namesrvAddr in a comment', { a: plain('a', 0, `#${namesrv}`) }, 'a:5 D23/put-out'],
  [
    'aclEnable = yes',
    { a: plain('a', 0, `${namesrv}aclEnable=true`), b: plain('b', 0, `${namesrv}aclEnable=yes`) },
    'b:6 D6/value',
    '5.2.0',
  ],
  [
    'authenticationEnabled misspelt',
    { a: plain('a', 0, `${namesrv}authenticationEnable=true\n${users}`) },
    'a:6 D6/misspelled',
  ],
] as const)
  test(`${what} is the only root cause`, () => {
    const errors = causes(texts, version).filter((cause) => !/D62\/ends|D10/.test(cause));
    assert.deepEqual(errors, [found]);
  });

test('a mistake shared by many groups takes few trials, and each consequence is attributed to its own group', () => {
  const groupOf = (path: string) => Number.parseInt(path) >> 1;
  const files = Array.from({ length: 60 }, (_, i) => {
    const address = `10.0.0.${i + 1}`;
    const names = { brokerName: `b${groupOf(String(i))}`, brokerIP1: address, brokerIP2: address };
    const mode = { controllerAddr: '10.0.1.1:9878', allAckInSyncStateSet: true, flushDiskType: 'SYNC_FLUSH' };
    return file(`${i}.conf`, 'broker', { ...names, ...mode, enableControllerMode: i < 2 || i % 2 === 0 ? true : null });
  });
  const { mock: looks } = mock.method(rules[0]!, 'check');
  const following = diagnose(new Deployment(files)).filter(({ follows }) => follows !== null);
  assert.ok(looks.callCount() < 10, `${looks.callCount()} looks`);
  looks.restore();
  const alone = following.filter(({ caseName }) => caseName === 'one-alone');
  assert.equal(alone.length, 29);
  for (const { file: path, follows } of alone) assert.equal(groupOf(follows!.file), groupOf(path));
});
