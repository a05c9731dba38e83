#!/usr/bin/env node
// What `bin` in package.json names. In a checkout it is the same as `npm run switchlab --`, from any folder; installed as a
// package it runs what was built, on the Node that is there.
import { existsSync } from 'node:fs';

const [major, minor] = process.versions.node.split('.').map(Number);
process.env.SWITCHLAB_BIN = '1';
if (existsSync(new URL('switchlab.ts', import.meta.url))) {
  process.argv.splice(2, 0, 'tools/cli/switchlab.ts');
  await import('./prelude.mjs');
} else if (major < 22 || (major === 22 && minor < 12)) {
  console.error(
    `Switchlab needs Node 22.12 or newer, but this is ${process.version}. Install a newer one, or use nvm or fnm.`,
  );
  process.exitCode = 3;
} else {
  // Node 22 calls experimental what later ones have for good.
  process.removeAllListeners('warning');
  process.on('warning', ({ name, message }) => name === 'ExperimentalWarning' || console.error(`${name}: ${message}`));
  await import('../../dist/tools/cli/switchlab.js');
}
