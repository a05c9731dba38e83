// Parses one log file, and converts its timestamps to the timeline's clock.
import { parseAnyHeader } from '../../../operate/explain/input/line-format.ts';
import type { MergedLogEntry } from './entry.ts';

const dayMs = 24 * 3_600_000;
/** Every time zone's offset from UTC is a multiple of this. */
const zoneStepMs = 15 * 60_000;
const jsonLevels: Readonly<Record<number, MergedLogEntry['level']>> = { 40: 'warn', 50: 'error', 60: 'error' };
const javaLevels = { INFO: 'info', WARN: 'warn', ERROR: 'error' } as const;
/** The logger's name, which the header of some formats leaves in front of the message. */
const loggerName = /^Rocketmq\w+ - /;

type ParsedLine = Pick<MergedLogEntry, 'atMs' | 'isCoarse' | 'level' | 'text' | 'fields'>;

/**
 * Parses the JSON lines of the reference server, and Java's lines with or without a date, in any time zone.
 * @param startedMs when the process started. The log's first line must be within seven minutes of that time, which
 * determines the zone.
 */
export function parseLog(source: string, file: string, text: string, startedMs: number): MergedLogEntry[] {
  const clock = new LogClock(startedMs);
  const entries: MergedLogEntry[] = [];
  let takesTrace = false;
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    if (line.trim() === '') continue;
    const parsed = jsonLine(line) ?? javaLine(line, clock);
    const last = entries.at(-1);
    if (parsed === null && takesTrace && last !== undefined) {
      entries[entries.length - 1] = { ...last, text: `${last.text}\n${line}` };
      continue;
    }
    const untimed = { atMs: last?.atMs ?? startedMs, level: 'info', text: line } as const;
    entries.push({ source, file, line: index + 1, ...(parsed ?? untimed) });
    takesTrace = parsed?.fields === undefined;
  }
  return entries;
}

function jsonLine(line: string): ParsedLine | null {
  if (!line.startsWith('{"level"')) return null;
  try {
    // Drop the name, pid and host, which are the same in every line of a file.
    const {
      level,
      time,
      name: _name,
      pid: _pid,
      hostname: _host,
      ...fields
    } = JSON.parse(line) as Record<string, unknown>;
    const { msg, ...values } = fields;
    const atMs = typeof time === 'number' ? time : Date.parse(String(time));
    if (Number.isNaN(atMs)) return null;
    const rest = Object.keys(values).length > 0 ? ` ${JSON.stringify(values)}` : '';
    return { atMs, level: jsonLevels[Number(level)] ?? 'info', text: `${String(msg)}${rest}`, fields };
  } catch {
    return null; // a killed process can leave a partial line
  }
}

function javaLine(line: string, clock: LogClock): ParsedLine | null {
  const header = line.startsWith('\t') ? null : parseAnyHeader(line);
  if (header === null || header.time === null) return null;
  const atMs = clock.timeOf(header.time) + header.ms;
  if (Number.isNaN(atMs)) return null;
  const isCoarse = !/:\d\d[.,]\d{3}/.test(line.slice(0, header.length));
  const text = line.slice(header.length).replace(loggerName, '');
  return { atMs, isCoarse, level: javaLevels[header.level], text };
}

/** Converts the successive timestamps of one log, which name no zone, and may have no date. */
class LogClock {
  #lastMs: number;
  #shiftMs: number | null = null;

  constructor(startedMs: number) {
    this.#lastMs = startedMs;
  }

  /**
   * Converts the log's next timestamp to Unix time in ms.
   * @param time `2026-12-22 16:35:43` or `16:35:43.123`
   */
  timeOf(time: string): number {
    const hasDate = time.includes('-');
    const writtenMs = Date.parse(hasDate ? `${time.replace(' ', 'T')}Z` : `1970-01-01T${time}Z`);
    if (Number.isNaN(writtenMs)) return writtenMs;
    this.#shiftMs ??= nearestMultiple(this.#lastMs - writtenMs, zoneStepMs);
    const shiftedMs = writtenMs + this.#shiftMs;
    // A timestamp without a date wraps around at midnight, so choose the day that is nearest to the previous line.
    this.#lastMs = shiftedMs + nearestMultiple(this.#lastMs - shiftedMs, dayMs);
    return this.#lastMs;
  }
}

function nearestMultiple(value: number, step: number): number {
  return Math.round(value / step) * step;
}
