import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { dir } from 'tmp-promise';
import { type DeploymentReading, readDeployment, type DeploymentRequest } from './read/read-deployment.ts';

export async function folderWith(files: Readonly<Record<string, string | Uint8Array>>) {
  const { path: base, cleanup } = await dir({ unsafeCleanup: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(base, name)), { recursive: true });
    writeFileSync(path.join(base, name), content);
  }
  return { base, [Symbol.asyncDispose]: cleanup };
}

export function readDeploymentIn(base: string, asked: Partial<DeploymentRequest>): DeploymentReading {
  return readDeployment({ base, ...asked });
}
