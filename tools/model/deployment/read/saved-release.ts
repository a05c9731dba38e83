// A file from `doctor --live --save` or in `new-conf` names the release of its server in a comment, because RocketMQ
// has no key for it:
//   # switchlab: release 5.3.3

import { valid } from 'semver';

const comment = /^# switchlab: release (\S+) *$\r?\n?/m;

export const releaseCommentLine = (release: string) => `# switchlab: release ${release}\n`;

/** The blank line before the comment also ends a setting whose last line ends with a backslash. */
export function withReleaseComment(text: string, release: string): string {
  const lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  return text + `\n${releaseCommentLine(release)}`.replaceAll('\n', lineEnd);
}

export function parseReleaseComment(text: string): string | null {
  return valid(comment.exec(text)?.[1]);
}

export const stripReleaseComment = (text: string) => text.replace(comment, '');
