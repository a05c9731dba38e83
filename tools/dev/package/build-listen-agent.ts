// Rebuilds the agent's jar with a JDK 17 or later. The jar is committed, because servers also run without a compiler.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { listenAgentJar } from '../../lab/targets/listen-agent.ts';
import { agentSourceDigest, agentSources } from '../../lab/targets/listen-agent.fixture.ts';

await using scratch = await temporaryFolder();
const classes = path.join(scratch.path, 'classes');
const manifest = path.join(scratch.path, 'manifest.txt');
writeFileSync(manifest, `Premain-Class: ListenAgent\nCan-Redefine-Classes: true\nSources: ${agentSourceDigest()}\n`);
await execa('javac', ['--release', '8', '-d', classes, ...agentSources], { stdio: 'inherit' });
const reproducible = ['--no-compress', '--date', '2000-01-01T00:00:00Z'];
await execa('jar', ['--create', '--file', listenAgentJar, '--manifest', manifest, ...reproducible, '-C', classes, '.']);
