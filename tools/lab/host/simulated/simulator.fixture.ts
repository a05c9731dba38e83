import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { skipWithout } from '../../machine/needs.fixture.ts';
import type { Target } from '../../targets/target.ts';
import { findJdk } from './jdk.ts';

export async function skipWithoutSimulator(): Promise<string | false> {
  try {
    findJdk();
  } catch (thrown) {
    return errorText(thrown);
  }
  return await skipWithout('java', 'mvn');
}

/** The target with links to its jars in `lib`, where a test can add or remove some. */
export async function withLinkedJars(target: Target, lib: string): Promise<Target> {
  await target.prepare();
  mkdirSync(lib);
  for (const jar of readdirSync(target.jars!)) symlinkSync(path.join(target.jars!, jar), path.join(lib, jar));
  return { ...target, jars: lib };
}
