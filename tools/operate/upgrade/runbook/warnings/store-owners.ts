import path from 'node:path';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { stepsOnMember } from '../../plan/steps-on.ts';
import type { DeployedServer } from '../../site/server.ts';
import { storePartKeys, splitPathList } from '../../../../model/deployment/data-paths.ts';

/** A server that has a store and is affected by the plan's steps. */
export interface StoreOwner {
  readonly member: SiteMember;
  readonly server: DeployedServer;
  readonly store: string;
}

export function storeOwnersIn({ members, script, serverOf }: PlannedFiles): StoreOwner[] {
  return members.flatMap((member) => {
    const server = serverOf(member);
    const store = member.labels.store ?? '';
    const isTouched = stepsOnMember(script, member).length > 0;
    return server === null || store === '' || !isTouched ? [] : [{ member, server, store }];
  });
}

export function dataFolders({ server, store }: StoreOwner): string[] {
  const parts = storePartKeys.flatMap((key) => splitPathList(server.file.given(key)?.value));
  return [store, ...parts].map((folder) => path.posix.normalize(folder));
}

export function configuredCommitLogFolders({ file, role }: DeployedServer): string[] {
  return role === 'broker' ? splitPathList(file.given('storePathCommitLog')?.value) : [];
}
