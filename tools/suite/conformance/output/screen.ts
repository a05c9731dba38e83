import { clearScreenDown, moveCursor } from 'node:readline';
import type { WriteStream } from 'node:tty';
import { wrapForTerminal } from '../../../base/text/wrap.ts';
import { truncateWithEllipsis } from '../../report/text/readable-json.ts';

export interface Screen {
  /** Prints a permanent line. */
  say(line: string): void;
  /**
   * Shows a summary and the running scenarios, oldest first, replacing the previous status.
   * @param step identifies how far the work has come; when the output is a log, at most one status line is printed for
   * each value
   */
  status(now: string, running: readonly string[], step?: string): void;
  end(): void;
}

/** When the output is a log, lines cannot be replaced, so the status is printed at most this often. */
const logEveryMs = 30_000;
const logLineLengthMax = 180;

/**
 * Creates a `Screen` for a stream. On a terminal, it shows a live status below the permanent lines. Any other stream
 * gets plain lines.
 */
export function createScreen(stream: NodeJS.WriteStream): Screen {
  if (stream.isTTY && process.env.TERM !== 'dumb' && process.env.CI === undefined) return terminal(stream);
  return logScreen((line) => stream.write(`${line}\n`));
}

export function logScreen(print: (line: string) => void, now = () => Date.now()): Screen {
  let toldMs = now();
  let toldStep: string | undefined;
  return {
    say: print,
    status(text, running, step) {
      if (now() - toldMs < logEveryMs || (step !== undefined && step === toldStep)) return;
      toldMs = now();
      toldStep = step;
      const [oldest] = running;
      const which = running.length === 1 ? 'now' : `oldest of ${running.length} running`;
      print(truncateWithEllipsis(oldest === undefined ? text : `${text}; ${which}: ${oldest}`, logLineLengthMax));
    },
    end: () => undefined,
  };
}

function terminal(stream: WriteStream): Screen {
  let shown: readonly string[] = [];
  const replace = (lines: readonly string[], stay = '') => {
    if (shown.length > 0) moveCursor(stream, -stream.columns, -shown.length);
    clearScreenDown(stream);
    // Clip to the terminal's size: wrapped lines, and lines that scroll off the top, could not be erased.
    shown = lines.slice(0, Math.max(1, stream.rows - 2)).map((line) => line.slice(0, stream.columns - 1));
    stream.write([stay, ...shown.map((line) => `${line}\n`)].join(''));
  };
  return {
    say: (line) => replace(shown, `${wrapForTerminal(line, stream)}\n`),
    status: (text, running) => replace([text, ...running.map((line) => `  ${line}`)]),
    end: () => replace([]),
  };
}
