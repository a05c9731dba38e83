import { createHash } from 'node:crypto';
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execaSync } from 'execa';
import { writeBundle } from '../../lab/bundles/cache.ts';
import { bundleServers } from '../../lab/bundles/servers.ts';
import { bundleTools } from '../../lab/bundles/tools.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';

// dist/ mirrors the project, compiled to JavaScript and without development files:
//   tools, steps, reference-impl   the entry points, with type declarations for tools/api
//   chunks, precomputed            the code that they share, and the parsed catalogues
//   programs                       NameServer, controller and broker, each bundled into one file
//   features, configs, matrix …    copied unchanged
//   digest                         a hash of all that, which stands for the sources in the keys of cached results

/** Data files that the compiled modules read at runtime. They keep their relative paths in `dist`. */
const data = [
  'package.json',
  'features/**/*.feature',
  'configs/**',
  'matrix/**/*.{yaml,ndjson,btm,edit,awk,txt,sh}',
  'matrix/rollouts/*.feature',
  'docs/report.schema.json',
  'docs/schemas/*.json',
  'tools/lab/stock-clients/{java,features,go,proxy/java,probes/java,probes/grpc}/**',
  'tools/lab/targets/listen-agent/**',
  'tools/suite/bench/java/**',
  'tools/lab/host/simulated/java/**',
];

export async function compileDistribution(dist: string): Promise<void> {
  removeOwned(dist, 'private');
  execaSync('tsc', ['--project', 'tsconfig.build.json', '--outDir', dist], {
    cwd: projectRoot,
    preferLocal: true,
    stdio: 'inherit',
  });
  for (const file of globSync('**/*.d.ts', { cwd: dist, exclude: ['tools/api/**'] })) rmSync(path.join(dist, file));
  writeBundle(dist, await bundleTools(projectRoot, null));
  writeBundle(path.join(dist, 'programs'), bundleServers());
  for (const file of globSync(data, { cwd: projectRoot, withFileTypes: true }))
    if (file.isFile()) {
      const from = path.join(file.parentPath, file.name);
      cpSync(from, path.join(dist, path.relative(projectRoot, from)));
    }
  writeFileSync(path.join(dist, 'digest'), digestOf(dist));
}

function digestOf(folder: string): string {
  const files = globSync('**', { cwd: folder, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name));
  const hash = createHash('sha256');
  for (const file of files.sort()) hash.update(readFileSync(file));
  return hash.digest('hex');
}
