import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { compileDistribution } from './compile.ts';

await compileDistribution(path.join(projectRoot, 'dist'));
