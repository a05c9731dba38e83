import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { Cluster } from '../cluster/cluster.ts';
import { type DisposableFolder, temporaryFolder } from '../machine/folders.ts';
import { ProcessExit, SetupError, Unsupported } from '../../base/errors.ts';
import { type Profile, readProfile } from '../settings/profile.ts';
import { assertSupported } from './support.ts';
import { parseTargets } from './targets.ts';
import type { Topology } from '../settings/topology.ts';
import { until } from '../../base/waiting/until.ts';
import { commandTarget } from './command.ts';

let folder: DisposableFolder;
before(async () => {
  folder = await temporaryFolder();
});
after(async () => {
  await folder[Symbol.asyncDispose]();
});

let files = 0;
function yamlFile(text: string): string {
  const file = path.join(folder.path, `target-${files++}.yaml`);
  writeFileSync(file, text);
  return file;
}

const compressed = readProfile('compressed');
/**
 * A short start deadline, for programs that never become ready. The others keep the normal one, since the machine may
 * be busy.
 */
const impatient: Profile = { ...compressed, deadlines: { ...compressed.deadlines, ready: 1_500 } };
/**
 * Matches whether the timeout is blamed on the target or on machine load. The deadline tests cover that distinction.
 */
const notReady = /namesrv-0 did not start: not within 1\.5 s/;
const lonelyNamesrv: Topology = {
  namesrvs: [{ release: 'new', controller: false, guest: false, config: {} }],
  controllers: [],
  brokers: [],
};

async function start(program: string, more = '', topology = lonelyNamesrv, profile = compressed): Promise<Cluster> {
  const script = path.join(folder.path, `program-${files++}.mjs`);
  writeFileSync(script, program);
  const command = JSON.stringify([process.execPath, script, '{config}']);
  const target = yamlFile(`name: liar\nrelease: new\ncommands: { namesrv: ${command} }\n${more}`);
  const targets = parseTargets(target);
  const evidenceFolder = path.join(folder.path, `evidence-${files++}`);
  return await Cluster.start(topology, { targets, profile, seed: 1, evidenceFolder });
}

/** Source of an echo server. An echo is enough to pass the readiness probe. */
const serve = `
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
const port = Number(/listenPort=(\\d+)/.exec(readFileSync(process.argv[2], 'utf8'))[1]);
createServer((socket) => socket.on('error', () => {}).on('data', (bytes) => socket.write(bytes)))
  .listen(port, '127.0.0.1', () => console.log('boot success'));
`;

test('a well-behaved server starts, and stops on the signal that its target file specifies', async () => {
  const honest = `${serve}\nprocess.on('SIGINT', () => { console.log('bye'); process.exit(0); });`;
  await using cluster = await start(honest, 'ready: { output: boot success }\nstop: { signal: SIGINT }');
  const namesrv = cluster.process('namesrv-0');
  await namesrv.stop(5_000);
  assert.match(readFileSync(namesrv.logFile, 'utf8'), /bye\n$/);
  cluster.assertNoUnexpectedExit();
});

test("logs under a Java server's user.home are kept as evidence, and no empty log folder is created", async () => {
  const program = path.join(folder.path, 'server.mjs');
  const logging = `import { mkdirSync, writeFileSync } from 'node:fs';
const home = process.argv.find((word) => word.startsWith('-Duser.home=')).slice('-Duser.home='.length);
mkdirSync(home + '/logs/rocketmqlogs', { recursive: true });
writeFileSync(home + '/logs/rocketmqlogs/namesrv.log', 'a line');`;
  writeFileSync(program, `${serve.replace('process.argv[2]', 'process.argv.at(-1)')}\n${logging}`);
  const java = path.join(folder.path, 'java');
  writeFileSync(java, `#!${process.execPath}\nimport(${JSON.stringify(program)});\n`, { mode: 0o755 });
  const target = yamlFile(`name: x\nrelease: new\ncommands: { namesrv: [${java}, -c, '{config}'] }`);
  const evidenceFolder = path.join(folder.path, `evidence-${files++}`);
  const options = { targets: parseTargets(target), profile: compressed, seed: 1, evidenceFolder };
  await (await Cluster.start(lonelyNamesrv, options))[Symbol.asyncDispose]();
  assert.equal(readFileSync(path.join(evidenceFolder, 'namesrv-0-logs/rocketmqlogs/namesrv.log'), 'utf8'), 'a line');
  const silent = await start(serve);
  await silent[Symbol.asyncDispose]();
  const kept = readdirSync(path.dirname(silent.process('namesrv-0').logFile));
  assert.deepEqual(kept.toSorted(), ['cluster.json', 'namesrv-0.conf', 'namesrv-0.log', 'timeline.ndjson']);
});

test('a server that prints its ready text but does not listen fails at the start deadline', async () => {
  const idle = "console.log('boot success'); setInterval(() => {}, 1000);";
  const lying = start(idle, 'ready: { output: boot success }', lonelyNamesrv, impatient);
  await assert.rejects(lying, notReady);
});

test('a server that listens but never prints its ready text fails at the start deadline', async () => {
  await assert.rejects(start(serve, 'ready: { output: never said }', lonelyNamesrv, impatient), notReady);
});

test('a server that accepts connections but never responds is ready only with "probe: connect"', async () => {
  const mute = serve.replace('socket.write(bytes)', 'bytes');
  await assert.rejects(start(mute, '', lonelyNamesrv, impatient), notReady);
  await using cluster = await start(mute, 'ready: { probe: connect }');
  cluster.assertNoUnexpectedExit();
});

test('the ready text is found even if the server then prints a line that looks like a log separator', async () => {
  const twice = serve.replace('boot success', 'boot success\\n--- after that');
  await using cluster = await start(twice, 'ready: { output: boot success }');
  cluster.assertNoUnexpectedExit();
});

test('a server that exits during startup is reported with its exit code and any final output', async () => {
  await assert.rejects(start("console.log('no disk'); process.exit(3);"), (thrown) => {
    assert.ok(thrown instanceof ProcessExit);
    assert.match(thrown.message, /namesrv-0 exited unexpectedly: exit code 3\.\n[^]*no disk$/);
    return true;
  });
  await assert.rejects(start(''), /namesrv-0 exited unexpectedly: exit code 0/);
});

test('assertNoUnexpectedExit reports a server that exits after becoming ready', async () => {
  await using cluster = await start(`${serve}\nprocess.on('SIGUSR2', () => process.exit(9));`);
  const namesrv = cluster.process('namesrv-0');
  process.kill(namesrv.pid!, 'SIGUSR2');
  await until(
    'it ended',
    () => namesrv.state,
    (state) => state === 'ended',
    { deadlineMs: 5_000 },
  );
  assert.throws(() => cluster.assertNoUnexpectedExit(), /exited unexpectedly: exit code 9/);
});

test('a server that ignores its stop signal is killed, and stop() fails', async () => {
  await using cluster = await start(`${serve}\nprocess.on('SIGTERM', () => {});`);
  const namesrv = cluster.process('namesrv-0');
  await assert.rejects(namesrv.stop(300), /was still running 0\.3 s after SIGTERM, and was killed/);
  assert.equal(namesrv.state, 'ended');
});

test('the error for a missing command names the command', async () => {
  const target = yamlFile('name: x\nrelease: new\ncommands: { namesrv: [no-such-program] }');
  const evidenceFolder = path.join(folder.path, `evidence-${files++}`);
  const options = { targets: parseTargets(target), profile: impatient, seed: 1, evidenceFolder };
  await assert.rejects(Cluster.start(lonelyNamesrv, options), /namesrv-0:.*no-such-program/);
});

test('a topology that needs an ability or command that the target lacks is unsupported', async () => {
  const withController = { ...lonelyNamesrv, namesrvs: [{ ...lonelyNamesrv.namesrvs[0]!, controller: true }] };
  await assert.rejects(start(serve, 'supports: [namesrv]', withController), (thrown) => {
    assert.ok(thrown instanceof Unsupported);
    assert.match(thrown.message, /liar does not support controller-in-namesrv/);
    return true;
  });
  const apart = { ...lonelyNamesrv, controllers: [{ guest: false, config: {} }] };
  await assert.rejects(start(serve, '', apart), Unsupported);
  await assert.rejects(start(serve, 'supports: []'), /does not support namesrv/);
});

test('scenarios with a tag listed under "lacks" are unsupported, with the given reason', () => {
  const text = "name: x\nrelease: new\ncommands: { broker: [x] }\nlacks: { '@CTL-RIP-04': it has no pool }";
  const targets = parseTargets(yamlFile(text));
  assertSupported(targets, ['@CTL-RIP-03']);
  assert.throws(() => assertSupported(targets, ['@CTL-RIP-03', '@CTL-RIP-04']), /@CTL-RIP-04: it has no pool/);
  const bare = parseTargets(yamlFile(text.replace("'@CTL-RIP-04'", 'CTL-RIP-04')));
  assert.throws(() => assertSupported(bare, ['@CTL-RIP-04']), Unsupported);
});

test('a target file can rename, drop and set configuration keys, and fill templates with them', () => {
  writeFileSync(
    path.join(folder.path, 'broker.tmpl'),
    'port = {{port}}\nstore = "{{storePathRootDir}}"\nnone = {{x}}\n',
  );
  const config =
    'config: { rename: { listenPort: port }, drop: [brokerIP2], set: { quiet: true }, templates: { broker: broker.tmpl } }';
  const target = commandTarget(yamlFile(`name: x\nrelease: new\ncommands: { broker: [x] }\n${config}`));
  const keys = { listenPort: 7, brokerIP2: '127.0.0.1', storePathRootDir: '/s' };
  assert.equal(target.configText!('namesrv', keys), 'port=7\nstorePathRootDir=/s\nquiet=true\n');
  assert.equal(target.configText!('broker', keys), 'port = 7\nstore = "/s"\nnone = \n');
});

test('the {hosts} and {dials} placeholders determine how a server is routed through proxies', () => {
  const dialling = (argument: string) =>
    commandTarget(yamlFile(`name: x\nrelease: new\ncommands: { broker: [x, '${argument}'] }`)).dialling;
  assert.deepEqual(
    [dialling('{config}'), dialling('--hosts={hosts}'), dialling('{dials}')],
    ['configuration', 'hosts', 'address-book'],
  );
  const both = 'name: x\nrelease: new\ncommands: { controller: [x], broker: [x] }\n';
  assert.equal(commandTarget(yamlFile(`${both}environment: { BOOK: '{dials}' }`)).dialling, 'address-book');
});

test('an invalid target file is rejected with the location of the error', () => {
  const whole = 'name: x\nrelease: new\ncommands: { broker: [x] }\n';
  const wrong: readonly (readonly [string, RegExp])[] = [
    ['release: new\ncommands: {}', /name: must be a text/],
    ['name: x\nrelease: newer', /release: must be one of old, new/],
    [`${whole}colour: red`, /has unknown keys: colour/],
    [`${whole}stopp: {}`, /:4 has unknown keys: stopp \(did you mean stop\?\)/],
    ["name: x\nrelease: new\ncommands: { broker: [x, '{port}'] }", /\{port\} is unknown; valid values are \{config\}/],
    [`${whole}supports: [flying]`, /"flying" is unknown/],
    [`${whole}supports: [namesrv]`, /namesrv has no command/],
    [`${whole}lacks: { CTL-RIB-04: none }`, /no feature has the tag @CTL-RIB-04/],
    [`${whole}profile: quick`, /profile: must be one of compressed, tuned, documented/],
    [
      "name: x\nrelease: new\ncommands: { controller: [x], broker: [x, '{dials}'] }",
      /\{dials\} is passed only to the broker/,
    ],
    [`${whole}stop: { signal: SIGSTOP }`, /signal: must be one of SIGTERM/],
    [`${whole}ready: { output: '(' }`, /output: Invalid regular expression/],
    [
      `${whole}config: { templates: { broker: nowhere.tmpl } }`,
      /target-\d+\.yaml:4 config\.templates\.broker: cannot read .*nowhere\.tmpl: there is no such file/,
    ],
  ];
  for (const [text, expected] of wrong) {
    assert.throws(
      () => commandTarget(yamlFile(text)),
      (thrown) => thrown instanceof SetupError && expected.test(thrown.message),
      text,
    );
  }
  assert.throws(() => commandTarget(path.join(folder.path, 'nowhere.yaml')), SetupError);
});

test('a target file may have a BOM, CRLF, trailing whitespace and empty optional keys', () => {
  const clean = "name: x\nrelease: new\nversion: 2\ncommands:\n  broker: [x, 9876, '{config}']\nconfig:\nlacks:\n";
  const saved = [clean, `\uFEFF${clean.replaceAll('\n', '\r\n')}`, clean.replaceAll('\n', ' \t\n')];
  const spec = {
    role: 'broker',
    folder: '/f',
    configFile: '/c',
    hosts: {},
    dials: {},
    tls: [],
  } as const;
  for (const target of saved.map((text) => commandTarget(yamlFile(text)))) {
    assert.deepEqual([target.name, target.version, target.defaultProfile], ['x', '2', 'tuned']);
    assert.deepEqual(target.launch(spec).args, ['9876', '/c']);
    assert.equal(target.support.abilities.has('broker'), true);
  }
  const file = yamlFile('');
  writeFileSync(file, `\uFEFF${clean}`, 'utf16le');
  assert.throws(() => commandTarget(file), /line 1 is in another encoding/);
  writeFileSync(file, clean.replace('version: 2', 'version: zwölf'), 'latin1');
  assert.throws(() => commandTarget(file), /line 3 is in another encoding.*save the file as UTF-8\.$/);
  const claimsNothing = commandTarget(yamlFile(`${clean}supports:\n`));
  assert.equal(claimsNothing.support.abilities.size, 0);
});
