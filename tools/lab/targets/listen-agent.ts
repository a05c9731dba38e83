import path from 'node:path';
import { loopbackHost } from '../machine/listening.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export const listenAgentJar: string = path.join(projectRoot, 'tools/lab/targets/listen-agent/listen-agent.jar');

/**
 * Returns the JVM option that makes a server listen on `host` wherever it asks for all interfaces. No setting does that
 * for RocketMQ 4.9, the replication port, jRaft or the Proxy.
 */
export function listenAgentOption(host: string = loopbackHost): string {
  return `-javaagent:${listenAgentJar}=${host}`;
}
