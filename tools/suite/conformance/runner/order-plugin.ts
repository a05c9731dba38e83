// Cucumber keeps the scenarios of a file together. This plugin moves single scenarios to the front.
import type { Plugin } from '@cucumber/cucumber/api';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';

const orderPlugin: Plugin<{ readonly first: readonly string[] }> = {
  type: 'plugin',
  coordinator({ transform, options: { first } }) {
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
