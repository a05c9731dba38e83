import path from 'node:path';
import type { Target } from '../../targets/target.ts';
import { cachedJavaBuild } from '../cached-build.ts';
import { clientJars, javaArguments, javaTools } from '../java-client.ts';
import { prepareIfToolsInstalled } from '../stock-client.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

export interface ProbeProgram {
  /** The release of the remoting client. */
  readonly version: string;
  /** Writes the files that the program needs into `folder`, and returns the arguments for `java`. */
  javaArguments(args: readonly string[], folder: string): Promise<string[]>;
}

const source = (name: string) => path.join(projectRoot, 'tools/lab/stock-clients/probes', name);

/**
 * Fetches Apache's clients for brokers of this target, and compiles `Probes.java`. Throws like `prepareStockClient`.
 */
export async function prepareProbeProgram({ release }: Target, hasGrpc: boolean): Promise<ProbeProgram> {
  const version = release === 'old' ? '4.9.7' : '5.3.3';
  return await prepareIfToolsInstalled("Apache's client", javaTools, async () => {
    const jars = await clientJars(version, hasGrpc);
    const ofGrpc = hasGrpc ? ['grpc/GrpcProbes.java', '../proxy/java/GrpcClients.java'] : [];
    const beside = ['../java/Protocol.java', '../java/Signing.java', ...ofGrpc].map(source);
    const classes = await cachedJavaBuild(`probes-${version}`, source('java'), jars, beside);
    return {
      version,
      javaArguments: (args, folder) =>
        javaArguments(version, [classes, ...jars], { mainClass: 'Probes', args, folder }),
    };
  });
}
