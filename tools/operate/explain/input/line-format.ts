// Parses the start of a log line: the prefixes that log collectors add, and the headers that loggers write.
import { plainText } from './plain-text.ts';

export type Level = 'INFO' | 'WARN' | 'ERROR';

/** The start of a log entry. */
export interface Header {
  readonly format: 'release' | 'other';
  /** `2026-12-22 16:35:43`, or `16:35:43.123` without a date. */
  readonly time: string | null;
  readonly ms: number;
  readonly level: Level;
  /** The header's length, which is the index at which the message starts. */
  readonly length: number;
}

const dateTime = String.raw`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d`;
/** `2026-12-22 16:35:43 INFO thread - message` */
const release = String.raw`(${dateTime})(?:[.,](\d{3}))?(?: (DEBUG|INFO|WARN|ERROR)(?: .{0,200}?)?)? - `;
const ofRelease = new RegExp(`^${release}`);
const behindUnknownPrefix = new RegExp(`^.{1,120}?${release}`);
/** `16:35:43.123 INFO logger message`, as the lab configures releases. */
const ofLab = /^(\d\d:\d\d:\d\d\.\d{3}) (DEBUG|INFO|WARN|ERROR) \S+ /;
/** Matches a log level anywhere, for an application's logger or a line pasted without its timestamp. */
const anyLevel =
  /(?:^|[\s[|])(DEBUG|INFO|WARN|ERROR|FATAL|SEVERE)(?:ING)?(?:[\s\]:|]|$)|\blevel=(debug|info|warn|error|fatal)(?:ing)?\b/;
/** A level in such a line is part of the exception's text. */
const beginsWithException = /^\s*(?:Caused by: )?[a-z][\w.$]*(?:Exception|Error|Throwable): /;
const anyTime = new RegExp(dateTime);
/** `thread - `, or `[thread] logger : ` with the optional process id of Spring Boot's layout. */
const afterLevel = /^\s*(?:\S+ - |(?:\d+ --- )?(?:\[[^\]]*\] +)+\S+ +[-:] )?/;
const headerMax = 140;

/** Parses a header in Apache RocketMQ's default format. This is the fast path for nearly all lines of a large log. */
export function releaseHeader(line: string, pattern = ofRelease): Header | null {
  const found = pattern.exec(line);
  if (found === null) return null;
  const ms = found[2] === undefined ? 0 : Number(found[2]);
  return { format: 'release', time: found[1]!, ms, level: levelOf(found[3]), length: found[0].length };
}

/** The header of a line in any format; null if the line has none, as in a stack trace. */
export function anyHeader(line: string): Header | null {
  const known = releaseHeader(line);
  if (known !== null) return known;
  const lab = ofLab.exec(line);
  if (lab !== null) return { format: 'other', time: lab[1]!, ms: 0, level: levelOf(lab[2]), length: lab[0].length };
  const prefixed = releaseHeader(line, behindUnknownPrefix);
  if (prefixed !== null) return prefixed;
  const start = line.slice(0, headerMax);
  const level = anyLevel.exec(start);
  if (level === null || beginsWithException.test(start)) return null;
  const time = anyTime.exec(start)?.[0] ?? null;
  const end = level.index + level[0].length;
  const length = end + afterLevel.exec(line.slice(end, end + headerMax))![0].length;
  return { format: 'other', time, ms: 0, level: levelOf((level[1] ?? level[2]!).toUpperCase()), length };
}

function levelOf(word: string | undefined): Level {
  if (word === undefined || word === 'INFO' || word === 'DEBUG') return 'INFO';
  return word === 'WARN' ? 'WARN' : 'ERROR';
}

/** Matches a line that names a Java exception and is not a stack frame. Captures the class. */
export const exceptionLine =
  /^(?!\s*at ).{0,200}?\b([a-z]\w{0,40}\.(?:[A-Z][\w$]{0,80})?(?:Exception|Error|Throwable))(?::|\s*$)/;

/**
 * Captures pod, service, two forms of a path, and host. The groups are unnamed, because names would cost an object per
 * line.
 */
const prefix = new RegExp(
  `^(?:${[
    String.raw`\[pod/([^/\]]+/[^/\]]+)\] ?`, // kubectl logs --prefix
    String.raw`([a-z][\w.-]*) +\|(?: |$)`, // docker compose logs; lower case only, to exclude a logger's own columns
    // The context lines of grep -r have dashes for colons. A dash can also begin the date of a rotated file.
    String.raw`([^\s:]+?\.(?:log|out)(?:\.\d+)?)-(?![\d-]+(?:\.\w+)?:)(?:(?!${dateTime})\d+-)?`,
    String.raw`([^\s:]+\.(?:log|out)[^\s:]*):(?:\d+:)?`, // grep -r
    String.raw`[A-Z][a-z]{2} [ \d-]{2,10} [\d:]{8} (?:[A-Z+\d]{2,5} )?(\S+ [^\s[]+)\[\d+\]: ?`, // journalctl
  ].join('|')})?` +
    // --timestamps, and the files of container runtimes
    String.raw`(?:\d{4}-\d\d-\d\dT[\d:]{8}\.\d{4,9}(?:Z|[+-]\d\d:\d\d)(?: std(?:out|err) [FP])? ?)?`,
);

export interface Unwrapped {
  readonly text: string;
  readonly container?: string | undefined;
  readonly path?: string | undefined;
}

/**
 * A line as its process wrote it, without what Docker, Kubernetes, journalctl or grep added. JSON can hold several
 * lines.
 */
export function unwrapped(line: string): Unwrapped {
  if (line.startsWith('{"')) return { text: jsonMessage(line) };
  const found = prefix.exec(line)!;
  return { text: line.slice(found[0].length), container: found[1] ?? found[2] ?? found[5], path: found[3] ?? found[4] };
}

/** Docker and Fluent Bit keep the line in `log`, Filebeat and Vector in `message`, and journalctl in `MESSAGE`. */
function jsonMessage(line: string): string {
  try {
    const fields = JSON.parse(line) as JsonFields;
    const text = [logstashEntry(fields), fields.log, fields.message, fields.MESSAGE].find(
      (value) => typeof value === 'string',
    );
    return text === undefined ? line : plainText(text).trimEnd();
  } catch {
    // A truncated JSON line is still searched for signatures.
    return line;
  }
}

type JsonFields = Readonly<Record<string, unknown>>;

/** Logback's Logstash encoder writes the header and the stack trace as fields of their own. */
function logstashEntry(fields: JsonFields): string | null {
  const parts = [fields['@timestamp'], fields.level, fields.thread_name, fields.message, fields.stack_trace ?? ''];
  if (!parts.every((part) => typeof part === 'string')) return null;
  const [time, level, , message, trace] = parts;
  return `${time} ${level} thread - ${message}\n${trace}`;
}
