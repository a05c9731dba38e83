import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { z } from 'zod';
import { SetupError } from '../../../base/errors.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { parseYaml } from '../../../base/input/yaml-file.ts';
import { diagnose } from '../diagnose.ts';
import { folderWith, readDeploymentIn } from '../../../model/deployment/folder.fixture.ts';
import { parseEnvFile } from '../../../model/deployment/platforms/docker/compose-variables.ts';
import { readShell } from '../../../model/deployment/platforms/shell/shell-text.ts';
import { readYamlTrees, type YamlTree } from '../../../model/deployment/platforms/yaml-tree.ts';

const runs = (numRuns: number) => ({ seed: 1, numRuns });

/** Random text made of syntax fragments and arbitrary characters, some of them repeated many times. */
function textOf(...pieces: readonly string[]): fc.Arbitrary<string> {
  const piece = fc.oneof(
    { weight: 8, arbitrary: fc.constantFrom(...pieces) },
    { weight: 3, arbitrary: fc.constantFrom('\n', '\r', '\r\n', ' ', '\t', '\u00a0', '\0', '\\', '"', "'", '#', '订') },
    fc.string({ unit: 'binary', maxLength: 3 }),
  );
  const repeated = fc.tuple(piece, fc.constantFrom(1, 1, 1, 1, 1, 2, 100)).map(([text, times]) => text.repeat(times));
  return fc.array(repeated, { maxLength: 20, size: 'max' }).map((parts) => parts.join(''));
}

const words = (text: string) => text.split('·');
const conf = textOf(
  ...words('\nbrokerName=·\nlistenPort=·\nnamesrvAddr=·\nbrokerId=·\nenableControllerMode=true·\ncontrollerAddr='),
  ...words(
    '\ncontrollerDLegerPeers=·\ndLegerPeers=·\nstorePathRootDir=·\n__proto__=·\nconstructor=·n0-·a:1·;·=·\\u·-1·${A}·/',
  ),
);
const shell = textOf(
  ...words(
    '\nsh mqbroker ·\ndocker run ·apache/rocketmq ·-c ·-v ·-e ·-p ·-n ·broker.conf ·\ncat > broker.conf <<E\n·\nE\n',
  ),
  ...words('\nA=·\nB=·$A·$B·${A:-·}·$(·)·`·|·&·;·<·>·:·echo ·brokerName=a·\ndocker compose -f · up·\nExecStart='),
);
const yaml = textOf(
  ...words(
    '[·]·{·}·, ·: ·- ·&a ·&b ·*a ·*b ·<<: ·? ·|·!reset ·\n---\n·\n  ·\n    ·a·1·null·${A:-·sh mqbroker·kind: List',
  ),
  ...words(
    '\n    volumes: ·\n    ports: ·\n    environment: ·\n    extends: ·\n    env_file: ·\ninclude: ·\nitems: ·\ndata: ',
  ),
);
/** Parameters for exponential expansion: each of `count` levels has `copies` references to the previous one. */
const levels = fc.record({ count: fc.integer({ min: 1, max: 80 }), copies: fc.integer({ min: 1, max: 40 }) });
const multiplied = (line: (name: string, copies: readonly string[]) => string) =>
  levels.map(({ count, copies }) =>
    Array.from({ length: count }, (_, i) =>
      line(
        `v${i + 1}`,
        Array.from({ length: copies }, () => `v${i}`),
      ),
    ).join('\n'),
  );

function allowingSetupErrors(run: () => void): void {
  try {
    run();
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
  }
}

const compose = 'services:\n  broker:\n    image: apache/rocketmq:5.3.3\n    command: sh mqbroker -c /broker.conf';
const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: rocketmq}\n';
const folders: Record<string, fc.Arbitrary<Record<string, string>>> = {
  configurations: fc.record({ 'broker.conf': conf, 'controller.conf': conf, 'rmq-proxy.json': yaml }),
  scripts: fc.record({ 'start.sh': shell, 'mq.service': shell, 'start.cmd': shell, 'broker.conf': conf }),
  'Compose files': fc.record({ 'compose.yaml': yaml.map((text) => compose + text), '.env': shell }),
  'manifests and accounts': fc.record({ 'mq.yaml': yaml.map((text) => manifest + text), 'plain_acl.yml': yaml }),
};

for (const [kind, files] of Object.entries(folders))
  test(`generated ${kind} are checked or refused, and nothing else is thrown`, async () =>
    await fc.assert(
      fc.property(files, async (contents) => {
        await using folder = await folderWith(contents);
        allowingSetupErrors(() => {
          const { clusters, deployment } = readDeploymentIn(folder.base, { paths: ['.'] });
          for (const { facts } of deployment.files) assert(facts.pairs.length <= inputLimits.settings);
          diagnose(...clusters);
        });
      }),
      runs(25),
    ));

test('generated YAML stays within the limits of nesting and expansion', async () => {
  const aliases = multiplied((name, copies) => `${name}: &${name} [${copies.map((copy) => `*${copy}`).join(', ')}]`);
  const merges = multiplied(
    (name, copies) => `${name}: &${name} {k: {<<: [${copies.map((copy) => `*${copy}`).join(', ')}]}}`,
  );
  const texts = fc.oneof(
    yaml,
    fc.oneof(aliases, merges).map((text) => `v0: &v0 {k: 1}\n${text}`),
  );
  await fc.assert(
    fc.property(texts, (text) => {
      allowingSetupErrors(() => parseYaml(text, z.unknown(), 'generated.yaml'));
      const trees = readYamlTrees(text);
      let values = 0;
      const walk = (tree: YamlTree, depth: number) => {
        assert(depth <= inputLimits.nesting && ++values <= 2 * text.length + inputLimits.yamlValues + 1);
        for (const [, below] of tree.entries) walk(below, depth + 1);
      };
      for (const tree of 'why' in trees ? [] : trees) walk(tree, 0);
    }),
    runs(40),
  );
});

test('generated variables stay within the limit of expansion', async () => {
  const variables = multiplied((name, copies) => `${name}=${copies.map((copy) => `$${copy}`).join('')}`);
  await fc.assert(
    fc.property(
      fc.oneof(
        shell,
        variables.map((text) => `v0=${'x'.repeat(100)}\n${text}`),
      ),
      (text) => {
        const limit = text.length + inputLimits.expandedBytes;
        const expanded = readShell(text).flatMap((command) => command.words);
        assert(expanded.reduce((sum, word) => sum + word.text.length, 0) <= limit);
        for (const { value } of parseEnvFile(text, '.env')) assert(value.length <= limit);
      },
    ),
    runs(100),
  );
});
