import { after, before, describe } from 'node:test';
import { type Folder, temporaryFolder } from '../machine/folders.ts';
import { type LinkServer, startLinkServer } from './link-server.ts';
import { findToxiproxy } from './toxiproxy-binary.ts';

const hasToxiproxy = 'command' in (await findToxiproxy());

/**
 * Registers the same tests for the built-in link server and, where there is one, for Toxiproxy: what they do must not differ.
 * @param tests is given the address of the API, to be asked for when a hook or test runs
 */
export function onBothServers(what: string, tests: (url: () => string) => void): void {
  void describe(what, { concurrency: true }, () => {
    for (const links of ['builtin', 'toxiproxy'] as const) {
      const skip = links === 'toxiproxy' && !hasToxiproxy && 'install toxiproxy-server, or set TOXIPROXY_BIN';
      void describe(`with SWITCHLAB_LINKS=${links}`, { concurrency: false, skip }, () => {
        let folder: Folder;
        let server: LinkServer;
        before(async () => {
          folder = await temporaryFolder();
          process.env.SWITCHLAB_LINKS = links;
          server = await startLinkServer({ runFolder: folder.path });
        });
        after(async () => {
          await server[Symbol.asyncDispose]();
          await folder[Symbol.asyncDispose]();
        });
        tests(() => server.url!);
      });
    }
  });
}
