import type { AclInfo, UserInfo } from '../../../client/user-calls.ts';
import { padCell } from '../../columns.ts';

type Value = string | readonly string[] | null | undefined;

/** Formats a row with two spaces between cells. Missing values print as `null`, as in Java. */
function row(widths: readonly number[], values: readonly Value[]): string {
  return `${values.map((value, i) => padCell(text(value ?? null), -widths[i]!)).join('  ')}\n`;
}

function text(value: Value): string {
  return typeof value === 'object' && value !== null ? `[${value.join(', ')}]` : String(value);
}

const userWidths = [16, 22, 22, 22];
const aclWidths = [16, 10, 22, 20, 24, 10];

export function formatUserTable(users: readonly UserInfo[]): string {
  const rows = users.map((user) => [user.username, user.password, user.userType, user.userStatus]);
  return [['#UserName', '#Password', '#UserType', '#UserStatus'], ...rows]
    .map((values) => row(userWidths, values))
    .join('');
}

export function formatAclTable(acls: readonly AclInfo[]): string {
  const rows = acls.flatMap(({ subject, policies = [] }) => {
    if (policies.length === 0) return [[subject, '', '', '', '', '']];
    return policies.flatMap(({ policyType, entries = [] }) =>
      entries.map((entry) => [subject, policyType, entry.resource, entry.actions, entry.sourceIps, entry.decision]),
    );
  });
  return [['#Subject', '#PolicyType', '#Resource', '#Actions', '#SourceIp', '#Decision'], ...rows]
    .map((values) => row(aclWidths, values))
    .join('');
}
