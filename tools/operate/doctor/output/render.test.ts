import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import type { Log } from 'sarif';
import { broker, controller, file } from '../testing/cluster.fixture.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import type { ReferenceResolver } from '../references.ts';
import { renderGithub, renderJson } from './render-machine.ts';
import { renderSarif } from './render-sarif.ts';
import { renderText } from './render-text.ts';
import { severities } from '../rule.ts';
import { addressOf, stoppedServerFields, healthySnapshot, replica } from '../../../model/cluster/snapshot.fixture.ts';

const references: ReferenceResolver = {
  requirement: (id) => ({ id, text: 'what it says', page: 'deploy', url: 'https://example.com/deploy' }),
  title: ({ scenario }) => scenario,
  scenario: ({ scenario }) => `features/x.feature:7 ${scenario}`.slice(0, 20),
};
const secrets = { adminPassword: 'hunter22', acessKey: 'AKIA1234', innerClientAuthenticationCredentials: '{hidden' };
const deployment = new Deployment([
  controller(0),
  broker(0, { controllerAddr: '10.0.0.1:9878,10.0.0.2:9878' }),
  broker(1, { controllerAddr: '10.0.0.1:9878,10.0.0.2:9878' }),
  file(
    'odd, 100%: broker.conf',
    'broker',
    { brokerName: 'b', unheardOf: 1, secretKey: 'one', listenPort: '1x', ...secrets },
    {
      more: [
        { key: 'secretKey', value: 'two', line: 20 },
        { key: 'adminPassword', value: 'hunter33', line: 21 },
      ],
    },
  ),
]);
const findings = diagnose(deployment);
const plain = { colour: false, columns: 100 };
const read = { clusters: [deployment], leftOut: [{ path: 'x.properties', line: 1, why: 'cannot tell' }] };
const text = renderText(read, findings, references, plain);

test('the text output shows the cause, its locations and the remedy, and explains each kind once', () => {
  assert.match(text, /^error {4}broker-0\.conf:8\n {9}D4: commas in controllerAddr = [^]*?also +broker-1\.conf:8$/m);
  assert.equal(text.split('Separate the controllers with semicolons.').length, 2);
  assert.equal(text.split('D4: commas').length, 2);
  assert.match(text, /^Not checked: x\.properties \(cannot tell/m);
  assert.match(
    text,
    /4 files: \d+ errors, \d+ warnings\. The check failed\. .* incomplete: 1 item was not checked, and no release/m,
  );
  assert.match(
    text,
    /^Checked: 1 controller, 3 brokers as release 5\.3\.3 \(the default; use --version to specify yours\)\.$/m,
  );
  assert.match(text, /^Not tested: NameServers \(no file given\), stores \(--store\); /m);
  assert.match(text, /^Next: Fix D\d+ at .* first/m);
  const onTerminal = stripVTControlCharacters(renderText(read, findings, references, { ...plain, colour: true }));
  assert.ok(onTerminal.split('\n').every((line) => line.length <= 101));
});

test('colours are used only on request', () => {
  assert.ok(!text.includes('\u001B['));
  assert.ok(renderText(read, findings, references, { ...plain, colour: true }).includes('\u001B[31m'));
});

test('no output format contains the value of a secret', () => {
  const outputs = [
    text,
    renderText(read, findings, references, { ...plain, isVerbose: true }),
    renderJson(read, findings, references),
    renderGithub(findings),
    renderSarif(findings, references),
  ];
  for (const output of outputs) {
    assert.match(output, /secretKey/);
    assert.doesNotMatch(output, /hunter|AKIA1234|hidden|= one|= two/);
  }
});

test('control characters in file names and settings are escaped', () => {
  const path = 'a\u001B[2J\n::error::b.conf';
  const odd = new Deployment([file(path, 'broker', { 'un\u001B[2Jheard': 'x\u0007y' })]);
  const others = new Deployment([file(`2/${path}`, 'broker', { brokerClusterName: 'c\u001B' })]);
  const leftOut = [{ path, line: 1, why: 'cannot tell' }];
  const wording = renderText({ clusters: [odd, others], leftOut }, diagnose(odd), references, plain);
  assert.match(wording, /un\\u001b\[2Jheard = x\\u0007y/);
  assert.doesNotMatch(wording, /^::|(?!\n)\p{Cc}/mu);
});

test('GitHub annotations escape what would end a property', () => {
  const line = renderGithub(findings)
    .split('\n')
    .find((command) => command.includes('unheardOf'))!;
  assert.match(
    line,
    /^::warning file=odd%2C 100%25%3A broker\.conf,line=2,title=D6 Unknown keys .+?::no release up to/,
  );
});

test('JSON has every finding with its requirement and its proof', () => {
  const report = JSON.parse(renderJson(read, findings, references)) as Record<string, never> & {
    findings: { rule: string; requirement: { url: string }; proof: object }[];
    counts: Record<string, number>;
  };
  assert.equal(report.findings.length, findings.length);
  const commas = report.findings.find(({ rule }) => rule === 'D4')!;
  assert.equal(commas.requirement.url, 'https://example.com/deploy');
  assert.equal(
    Object.values(report.counts).reduce((sum, count) => sum + count),
    findings.length,
  );
});

test('SARIF names a server without a URI scheme, and lists what was not checked', () => {
  const running = healthySnapshot({ brokers: [replica(0, stoppedServerFields), replica(1)] });
  const leftOut = [{ path: addressOf(1), line: 1, why: 'its tables: refused' }];
  const [run] = (JSON.parse(renderSarif(diagnose(new Deployment([], [], [], [], running)), references, leftOut)) as Log)
    .runs;
  const [location] = run!.results![0]!.locations!;
  assert.doesNotMatch(location!.physicalLocation!.artifactLocation!.uri!, /:/);
  assert.equal(location!.logicalLocations![0]!.name, addressOf(0));
  assert.match(run!.invocations![0]!.toolExecutionNotifications![0]!.message.text!, /its tables: refused/);
});

test('SARIF 2.1.0 has what its schema requires', () => {
  const log = JSON.parse(renderSarif(findings, references)) as Log;
  assert.equal(log.version, '2.1.0');
  assert.match(log.$schema!, /sarif-schema-2\.1\.0\.json$/);
  const [run] = log.runs;
  const { name, rules } = run!.tool.driver;
  assert.ok(name);
  assert.equal(new Set(rules!.map(({ id }) => id)).size, rules!.length);
  for (const rule of rules!) {
    assert.ok(rule.shortDescription!.text && rule.fullDescription!.text && rule.help!.text, rule.id);
    assert.ok(severities.some((severity) => severity === rule.defaultConfiguration!.level));
    // A case based on Switchlab's own reasoning has no link.
    assert.ok(rule.helpUri === undefined || URL.canParse(rule.helpUri));
  }
  assert.equal(run!.results!.length, findings.length);
  for (const result of run!.results!) {
    assert.equal(rules![result.ruleIndex!]!.id, result.ruleId);
    assert.ok(result.message.text);
    const { artifactLocation, region } = result.locations![0]!.physicalLocation!;
    assert.match(artifactLocation!.uri!, /^[\w./%:-]+$/);
    assert.ok(region!.startLine! >= 1);
  }
});

test('the offer of --cluster names the folder that contains the folders of all hosts', () => {
  const files = ['mq-1', 'mq-2'].map((host) =>
    file(`our site/${host}/broker.conf`, 'broker', {}, { version: '5.5.1' }),
  );
  const offered = renderText({ clusters: [new Deployment(files)], leftOut: [] }, [], references, plain);
  assert.match(offered, / --cluster 'our site' /);
});
