import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { compare, valid } from 'semver';
import { type KeySpec, releaseHasKey } from '../../../reference-impl/config/key-table.ts';
import { type ConfigClass, configClasses } from '../../../reference-impl/config/keys-at.ts';
import { tabledReleases } from '../../../reference-impl/config/keys/tabled-releases.ts';
import { writeOnlyConfigFields } from '../../operate/doctor/analysis/known-keys.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { distTarget } from '../../lab/targets/dist.ts';
import { downloadModuleJars } from './fetch-modules.ts';
import { mergeReleaseKeys } from './merge-release.ts';
import { replaceKeyTable } from './print-table.ts';
import { type ConfigKeysByClass, readConfigClasses } from './read-classes.ts';

/** Adds the configuration keys of a release to the tables: `npm run keys -- 5.6.0`, or `dist:<folder>`. */

const folder = path.join(projectRoot, 'reference-impl/config/keys');
const files: Readonly<Record<ConfigClass, string>> = {
  BrokerConfig: 'broker.ts',
  NettyServerConfig: 'netty-server.ts',
  NettyClientConfig: 'netty-client.ts',
  MessageStoreConfig: 'message-store.ts',
  NamesrvConfig: 'namesrv.ts',
  ControllerConfig: 'controller.ts',
  JraftConfig: 'jraft.ts',
  AuthConfig: 'auth.ts',
  BrokerContainerConfig: 'broker-container.ts',
  ProxyConfig: 'proxy.ts',
  TieredMessageStoreConfig: 'tiered-store.ts',
};
const otherWay = 'An unpacked binary distribution has them all: npm run keys -- dist:<folder>';

/**
 * Merges the configuration keys of a release into the key tables, and prints what has changed.
 * @param lib the folder with the release's jars
 */
async function addRelease(version: string, lib: string): Promise<void> {
  const classes = await readConfigClasses(lib);
  if (classes.size === 0) throw new SetupError(`No configuration class of ${version} was found. ${otherWay}`);
  const releases = [...new Set([...tabledReleases, version])].sort(compare);
  for (const [configClass, keys] of classes) {
    rewrite(files[configClass], (source) =>
      replaceKeyTable(source, mergeReleaseKeys(configClasses[configClass], releases, version, keys)),
    );
    const fields = [...keys].filter(([key, { type }]) => type === 'written' && !writeOnlyConfigFields.has(key));
    for (const [field] of fields)
      console.log(
        `${configClass} writes ${field} and does not read it: add it to tools/operate/doctor/analysis/known-keys.ts.`,
      );
  }
  const missing = missingTables(version, classes);
  if (missing.length > 0)
    console.log(`Not renewed, because their classes are missing: ${missing.join(', ')}. ${otherWay}`);
  rewrite('tabled-releases.ts', (source) => source.replace(/\[[^]*\]/, () => JSON.stringify(releases)));
  await execa('biome', ['format', '--write', folder], { preferLocal: true, localDir: projectRoot });
  const { stdout } = await execa('git', ['diff', '--stat', '--', folder], { cwd: projectRoot });
  console.log(stdout === '' ? `The tables have had everything of ${version}.` : stdout);
}

/** Returns the table files that have keys for `version`, but whose configuration class was not found in the jars. */
function missingTables(version: string, classes: ConfigKeysByClass): string[] {
  const names = Object.keys(files) as ConfigClass[];
  const hasKeys = (name: ConfigClass) =>
    Object.values<KeySpec<unknown>>(configClasses[name]).some((spec) => releaseHasKey(spec, version));
  return names.filter((name) => !classes.has(name) && hasKeys(name)).map((name) => files[name]);
}

function rewrite(name: string, change: (source: string) => string): void {
  const file = path.join(folder, name);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

async function main(given = ''): Promise<void> {
  if (given.startsWith('dist:')) {
    const folder = resolveUserPath(given.slice('dist:'.length));
    return await addRelease(distTarget(folder).rocketmq!, path.join(folder, 'lib'));
  }
  const version = valid(given);
  if (version === null)
    throw new SetupError('Name one release, or the folder of a distribution: npm run keys -- 5.6.0, or dist:<folder>');
  await using folder = await temporaryFolder();
  await addRelease(version, await downloadModuleJars(version, folder.path));
}

try {
  await main(process.argv[2]);
} catch (thrown) {
  if (!(thrown instanceof SetupError)) throw thrown;
  console.error(thrown.message);
  process.exitCode = 3;
}
