import path from 'node:path';
import { cachedJavaBuild } from '../cached-build.ts';
import type { StockClient } from '../client-program.ts';
import { clientJars, grpcVersion, javaArguments } from '../java-client.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const sourceFolder = path.join(projectRoot, 'tools/lab/stock-clients/proxy/java');
const protocolSource = path.join(projectRoot, 'tools/lab/stock-clients/java/Protocol.java');
const programs = { producer: 'GrpcProducer', consumer: 'GrpcConsumer' } as const;
/** The interval at which the lab's Proxy refreshes its routes. The gRPC client sends everything through the Proxy. */
const routePollMs = 1_000;

/** Fetches the Java gRPC client and compiles its programs. */
export async function prepareGrpcClient(): Promise<StockClient> {
  const jars = await clientJars(null, true);
  const classes = await cachedJavaBuild('grpc', sourceFolder, jars, [protocolSource]);
  return {
    name: `grpc-java:${grpcVersion}`,
    version: grpcVersion,
    routePollMs,
    async command(program, args, folder) {
      const run = { mainClass: programs[program], args, folder };
      return { command: 'java', args: await javaArguments('5.3.3', [classes, ...jars], run), env: {} };
    },
  };
}
