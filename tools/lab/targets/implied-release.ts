import { SetupError, Unsupported } from '../../base/errors.ts';
import { apacheTarget } from './apache.ts';
import type { Target } from './target.ts';

/**
 * Creates the Apache release that accompanies a distribution in mixed clusters. A distribution must run on a host
 * without Maven or a network, so a release that cannot be installed only makes its own scenarios unsupported.
 */
export function impliedApacheTarget(version: string): Target {
  const target = apacheTarget(version);
  let whyNot: string | null = null;
  return {
    ...target,
    get support() {
      return whyNot === null ? target.support : { abilities: new Set<never>(), lacks: {}, whyNot };
    },
    get dialling() {
      return target.dialling;
    },
    get jars() {
      return target.jars;
    },
    async prepare() {
      if (whyNot !== null) return;
      try {
        await target.prepare();
      } catch (thrown) {
        if (!(thrown instanceof SetupError)) throw thrown;
        whyNot = thrown.message;
      }
    },
    async archive(start) {
      if (whyNot === null) await target.archive?.(start);
    },
    launch(spec) {
      if (whyNot !== null) throw new Unsupported(`${target.name} is not installed: ${whyNot}`);
      return target.launch(spec);
    },
  };
}
