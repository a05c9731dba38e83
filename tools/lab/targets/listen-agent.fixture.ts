import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { listenAgentJar } from './listen-agent.ts';

export const agentSources: readonly string[] = ['ListenAgent.java', 'BindRewriter.java'].map((name) =>
  path.join(path.dirname(listenAgentJar), name),
);

/** The digest that the jar's manifest records, so that a test notices a jar that is older than its sources. */
export function agentSourceDigest(): string {
  return hash('sha256', agentSources.map((file) => readFileSync(file, 'utf8')).join('')).slice(0, 32);
}
