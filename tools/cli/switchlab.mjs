#!/usr/bin/env node
// The `bin` entry of package.json. In a checkout it equals `npm run switchlab --`, from any folder. In an installed
// package it runs the built code on the user's Node.
import { existsSync } from 'node:fs';

process.env.SWITCHLAB_BIN = process.argv[1];
if (existsSync(new URL('switchlab.ts', import.meta.url))) {
  process.argv.splice(2, 0, 'tools/cli/switchlab.ts');
  await import('./prelude.mjs');
} else if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(
    `Switchlab needs Node 26 or newer, but this is ${process.version}. Install a newer one, or use nvm or fnm.`,
  );
  process.exitCode = 3;
} else {
  process.setSourceMapsEnabled(true);
  await import('../../dist/tools/cli/dispatch.js');
}
