import type { Misprint } from './operator.fixture.ts';

/** Omits every command that has this argument. */
export function without(argument: string): Misprint {
  return (part) => (part.kind === 'command' && part.argv.includes(argument) ? [] : [part]);
}

/** Omits every edited line whose new text matches. */
export function withoutLines(pattern: RegExp): Misprint {
  return (part) => [
    part.kind === 'edit' ? { ...part, lines: part.lines.filter(({ after }) => !pattern.test(after)) } : part,
  ];
}
