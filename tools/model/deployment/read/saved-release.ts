// A file from `doctor --live --save` names the release of its server in a comment, because RocketMQ has no key for it:
//   # switchlab: release 5.3.3

import { valid } from 'semver';

const comment = /^# switchlab: release (\S+) *$\r?\n?/m;

export const releaseCommentLine = (release: string) => `# switchlab: release ${release}\n`;

export function parseReleaseComment(text: string): string | null {
  return valid(comment.exec(text)?.[1]);
}

export const stripReleaseComment = (text: string) => text.replace(comment, '');
