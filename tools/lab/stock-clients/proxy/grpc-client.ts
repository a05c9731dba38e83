import { readdirSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { hostsText } from '../../settings/hosts-text.ts';
import { jarsOfArtifact } from '../../targets/apache-library.ts';
import { cachedBuild } from '../cached-build.ts';
import type { StockClient } from '../client-program.ts';
import { grpcVersion } from '../feature-run.ts';
import { javaArguments } from '../java-client.ts';

const sourceFolder = path.join(import.meta.dirname, 'java');
const programs = { producer: 'GrpcProducer', consumer: 'GrpcConsumer' } as const;
const compileMs = 180_000;
/** The client sends everything to the Proxy, which the lab lets refresh its routes this often. */
const routePollMs = 1_000;

/** Fetches the Java gRPC client and compiles its programs, which take the Proxy's address in place of the NameServers. */
export async function prepareGrpcClient(): Promise<StockClient> {
  const jars = path.join(await jarsOfArtifact({ artifact: 'rocketmq-client-java', version: grpcVersion }), '*');
  const classes = await cachedBuild('grpc', sourceFolder, async (target) => {
    const sources = readdirSync(sourceFolder).map((name) => path.join(sourceFolder, name));
    await execa('javac', ['-proc:none', '--release', '11', '-d', target, '-cp', jars, ...sources], {
      timeout: compileMs,
    });
  });
  return {
    name: `grpc-java:${grpcVersion}`,
    version: grpcVersion,
    routePollMs,
    async command(program, args, folder) {
      const run = { mainClass: programs[program], args, folder, hosts: hostsText({}) };
      return { command: 'java', args: await javaArguments('5.3.3', [classes, jars], run), env: {} };
    },
  };
}
