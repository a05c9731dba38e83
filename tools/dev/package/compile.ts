import { cpSync, globSync, rmSync } from 'node:fs';
import path from 'node:path';
import { execaSync } from 'execa';
import { bundlePrograms } from '../../lab/targets/bundle.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';

// dist/ mirrors the project, compiled to JavaScript and without development files:
//   tools, steps, reference-impl   one module per source file, with type declarations for tools/api
//   programs                       NameServer, controller and broker, each bundled into one file
//   features, configs, matrix …    copied unchanged

/** Data files that the compiled modules read at runtime. They keep their relative paths in `dist`. */
const data = [
  'package.json',
  'features/**/*.feature',
  'configs/**',
  'matrix/**/*.{yaml,ndjson,btm,edit,awk,txt,sh}',
  'docs/report.schema.json',
  'docs/schemas/*.json',
  'tools/lab/stock-clients/{java,features,go,proxy/java,probes/java,probes/grpc}/**',
  'tools/lab/targets/listen-agent/**',
  'tools/suite/bench/java/**',
  'tools/lab/host/simulated/java/**',
];

export function compileDistribution(dist: string): void {
  removeOwned(dist, 'private');
  execaSync('tsc', ['--project', 'tsconfig.build.json', '--outDir', dist], {
    cwd: projectRoot,
    preferLocal: true,
    stdio: 'inherit',
  });
  for (const file of globSync('**/*.d.ts', { cwd: dist, exclude: ['tools/api/**'] })) rmSync(path.join(dist, file));
  bundlePrograms(path.join(dist, 'programs'));
  for (const file of globSync(data, { cwd: projectRoot, withFileTypes: true }))
    if (file.isFile()) {
      const from = path.join(file.parentPath, file.name);
      cpSync(from, path.join(dist, path.relative(projectRoot, from)));
    }
}
