// Cucumber keeps the scenarios of a file together. This plugin moves single scenarios to the front.
// It also selects scenarios by line, for which Cucumber would go through the whole file once per scenario.
import path from 'node:path';
import type { Plugin } from '@cucumber/cucumber/api';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';

interface OrderOptions {
  /** A file without lines is selected whole. */
  readonly files: readonly { readonly uri: string; readonly lines: readonly number[] }[];
  readonly first: readonly string[];
}

const orderPlugin: Plugin<OrderOptions> = {
  type: 'plugin',
  coordinator({ transform, options: { files, first }, environment: { cwd } }) {
    const inPart = files.filter(({ lines }) => lines.length > 0);
    const selected = new Map(inPart.map(({ uri, lines }) => [path.resolve(cwd, uri), new Set(lines)]));
    transform('pickles:filter', (pickles) =>
      pickles.filter(({ pickle, location }) => selected.get(path.resolve(cwd, pickle.uri))?.has(location.line) ?? true),
    );
    transform('pickles:order', (pickles) => {
      const rank = ({ pickle: { uri }, location: { line } }: (typeof pickles)[number]) => {
        const index = first.indexOf(scenarioLocationKey({ uri, line }));
        return index === -1 ? first.length : index;
      };
      return pickles.toSorted((a, b) => rank(a) - rank(b));
    });
  },
};

export default orderPlugin;
