import { ignoreUnlessLabBug } from '../../base/errors.ts';
import type { Trial } from '../trial/trial.ts';

/** The time in which one process is master without interruption. */
export interface MasterTerm {
  readonly id: string;
  /** True if no other process has ever been the group's master. */
  readonly isFirst: boolean;
}

export async function currentMasterTerm({ observer, group: name }: Trial): Promise<MasterTerm> {
  await observer.pollAll();
  const master = await observer.master(name).catch(ignoreUnlessLabBug);
  const { history } = observer;
  const claims = history.filter((event) => event.kind === 'claim' && event.group === name).length;
  const starts = history.filter(
    (event) => event.kind === 'process' && event.process === master?.name && event.what === 'started',
  ).length;
  const listed = history.flatMap((event) =>
    event.kind === 'route' && event.group === name ? (event.master ?? []) : [],
  );
  return {
    id: `${master?.name} ${claims} ${starts}`,
    isFirst: claims <= 1 && starts <= 1 && new Set(listed).size <= 1,
  };
}
