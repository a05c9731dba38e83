import { after, before, describe } from 'node:test';
import { type DisposableFolder, temporaryFolder } from '../machine/folders.ts';
import { type LinkServer, startLinkServer } from './link-server.ts';
import { findToxiproxy } from './toxiproxy-binary.ts';

const hasToxiproxy = 'command' in (await findToxiproxy());

/**
 * Registers the same tests for the built-in link server and, if available, for Toxiproxy. Both must behave the same.
 * @param tests receives a getter for the API address, which is valid only inside a hook or test
 */
export function onBothServers(what: string, tests: (url: () => string) => void): void {
  void describe(what, { concurrency: true }, () => {
    for (const links of ['builtin', 'toxiproxy'] as const) {
      const skip = links === 'toxiproxy' && !hasToxiproxy && 'install toxiproxy-server, or set TOXIPROXY_BIN';
      void describe(`with SWITCHLAB_LINKS=${links}`, { concurrency: false, skip }, () => {
        let folder: DisposableFolder;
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
