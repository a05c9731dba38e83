import type { Role } from '../../../model/deployment/role.ts';

/** Keys that a dedicated rule checks in every release, and that the unknown-key rule (D6) therefore skips. */
const subjects: readonly { readonly keys: RegExp; readonly roles: readonly Role[] }[] = [
  // D29
  { keys: /^controller(Listen|Server)?Port$/, roles: ['controller', 'namesrv'] },
  // D62
  { keys: /^(authentication|authorization)Enabled$/, roles: ['broker'] },
  { keys: /^enableACL$/, roles: ['proxy'] },
  // D64
  { keys: /^tls\./, roles: ['broker', 'namesrv', 'controller'] },
  // D65
  { keys: /^mapedFileSize(CommitLog|ConsumeQueue)$/, roles: ['broker'] },
];

export function hasRuleOfItsOwn(role: Role, key: string): boolean {
  return subjects.some(({ keys, roles }) => roles.includes(role) && keys.test(key));
}
