import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { findJdk } from './jdk.ts';

test('JDK 25 is found in a variable, on the PATH or in a usual place, and no other release is', async () => {
  await using folder = await temporaryFolder();
  const [older, wanted] = ['17.0.15', '25.0.1'].map((version) => {
    const home = path.join(folder.path, version);
    mkdirSync(`${home}/bin`, { recursive: true });
    writeFileSync(`${home}/bin/javac`, '');
    writeFileSync(`${home}/release`, `JAVA_VERSION="${version}"\n`);
    return home;
  });
  assert.equal(findJdk({ JAVA_HOME: older, JAVA_HOME_25_X64: wanted }, []), wanted);
  assert.equal(findJdk({ PATH: `${older}/bin:${wanted}/bin` }, []), wanted);
  assert.equal(findJdk({}, [`${folder.path}/*`]), wanted);
  assert.throws(() => findJdk({ JAVA_HOME: older }, []), /needs JDK 25, and none was found\. Install it/);
  assert.throws(() => findJdk({ SWITCHLAB_JDK: older, JAVA_HOME: wanted }), /but SWITCHLAB_JDK is .*17/);
});
