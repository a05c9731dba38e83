import path from 'node:path';
import { endOfFile } from '../../lab/machine/file-part.ts';

export interface LogExcerpt {
  readonly file: string;
  readonly lines: readonly string[];
  /** The number of lines before and after the excerpt. */
  readonly before: number;
  readonly after: number;
}

/** The lines before the failure explain it, and a few lines after it show the effect. */
const linesBefore = 28;
const linesAfter = 6;
const lineLengthMax = 260;
/** Only this much of the end of a huge log is read. */
const bytesMax = 32 * 1024 * 1024;
const dayMs = 24 * 3_600_000;

/** @param momentMs Unix time in ms. If no line has a timestamp, the excerpt is the end of the log. */
export function logExcerpt(folder: string, file: string, momentMs: number): LogExcerpt {
  const lines = endOfFile(path.join(folder, file), bytesMax).trimEnd().split('\n');
  const later = lines.findIndex((line) => (timeOf(line, momentMs) ?? 0) > momentMs);
  const middle = later === -1 ? lines.length : later;
  const [from, to] = [Math.max(0, middle - linesBefore), Math.min(lines.length, middle + linesAfter)];
  const shown = lines.slice(from, to).map(readable);
  return { file, lines: shown, before: from, after: lines.length - to };
}

/**
 * Parses a line's timestamp: an ISO time in the JSON lines of Switchlab's own server, a time of day in Java's console
 * output, or a date and time in GMT+8 in a distribution's log files.
 */
function timeOf(line: string, momentMs: number): number | null {
  const instant = /"time":"([^"]+)"/.exec(line)?.[1];
  if (instant !== undefined) return Date.parse(instant);
  const [, date, time] = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) /.exec(line) ?? [];
  if (date !== undefined) return Date.parse(`${date}T${time}+08:00`);
  const clock = /^(\d\d):(\d\d):(\d\d)[.,](\d{3}) /.exec(line)?.slice(1).map(Number);
  if (clock === undefined) return null;
  const sameDay = new Date(momentMs).setHours(clock[0]!, clock[1], clock[2], clock[3]);
  return sameDay + Math.round((momentMs - sameDay) / dayMs) * dayMs;
}

/** Formats a JSON line as `12:00:01.234 warn text {"field":1}`, and truncates long lines. */
function readable(line: string): string {
  const text = line.startsWith('{"level"') ? fromJson(line) : line;
  return text.length > lineLengthMax ? `${text.slice(0, lineLengthMax)} …` : text;
}

const levels: Readonly<Record<number, string>> = { 20: 'debug', 30: 'info', 40: 'warn', 50: 'error', 60: 'fatal' };

function fromJson(line: string): string {
  try {
    // Every line of a file has the same name, pid and host.
    const {
      level,
      time,
      name: _name,
      pid: _pid,
      hostname: _host,
      msg,
      ...fields
    } = JSON.parse(line) as Record<string, unknown>;
    const rest = Object.keys(fields).length > 0 ? ` ${JSON.stringify(fields)}` : '';
    return `${String(time).slice(11, 23)} ${levels[Number(level)] ?? String(level)} ${String(msg)}${rest}`;
  } catch {
    return line; // a killed process can leave a partial last line
  }
}
