import { clearScreenDown, moveCursor } from 'node:readline';
import type { WriteStream } from 'node:tty';

/** Where a run tells how far it is. */
export interface Screen {
  /** A line that stays. */
  say(line: string): void;
  /** How things are now: in a word, and what runs. It takes the place of what was so before. */
  status(now: string, running: readonly string[]): void;
  /** Nothing is so any more. */
  end(): void;
}

/** In a log nothing is replaced: there it is reported from time to time. */
const logEveryMs = 30_000;

/** A terminal shows what is so now below the lines that stay; whatever else takes lines. */
export function screenOf(stream: NodeJS.WriteStream): Screen {
  if (stream.isTTY && process.env.TERM !== 'dumb' && process.env.CI === undefined) return terminal(stream);
  return log((line) => stream.write(`${line}\n`));
}

export function log(print: (line: string) => void, now = () => Date.now()): Screen {
  let toldMs = now();
  return {
    say: print,
    status(text, running) {
      if (now() - toldMs < logEveryMs) return;
      toldMs = now();
      print(running.length === 0 ? text : `${text}; now: ${running.join('; ')}`);
    },
    end: () => undefined,
  };
}

function terminal(stream: WriteStream): Screen {
  let shown: readonly string[] = [];
  const replace = (lines: readonly string[], stay = '') => {
    if (shown.length > 0) moveCursor(stream, -stream.columns, -shown.length);
    clearScreenDown(stream);
    // A line that wrapped would take two, and one above the first cannot be reached again.
    shown = lines.slice(0, Math.max(1, stream.rows - 2)).map((line) => line.slice(0, stream.columns - 1));
    stream.write([stay, ...shown.map((line) => `${line}\n`)].join(''));
  };
  return {
    say: (line) => replace(shown, `${line}\n`),
    status: (text, running) => replace([text, ...running.map((line) => `  ${line}`)]),
    end: () => replace([]),
  };
}
