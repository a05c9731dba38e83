// Parses the start of a log line: the prefixes that log collectors add, and the headers that loggers write.
import { restorePlainText } from './plain-text.ts';

export type LogEntryLevel = 'INFO' | 'WARN' | 'ERROR';

/** The start of a log entry. */
export interface LogLineHeader {
  readonly format: 'release' | 'other';
  /** The timestamp, such as `2026-12-22 16:35:43`, or `16:35:43.123` in a format without a date. */
  readonly time: string | null;
  readonly ms: number;
  readonly level: LogEntryLevel;
  /** The header's length, which is the index at which the message starts. */
  readonly length: number;
}

const dateTime = String.raw`\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d`;
/** The pattern of a header in Apache RocketMQ's default format: `2026-12-22 16:35:43 INFO thread - message`. */
const release = String.raw`(${dateTime})(?:[.,](\d{3}))?(?: (DEBUG|INFO|WARN|ERROR)(?: .{0,200}?)?)? - `;
const defaultHeaderPattern = new RegExp(`^${release}`);
const behindUnknownPrefix = new RegExp(`^.{1,120}?${release}`);
/**
 * Matches a header in the log format that the lab configures for Apache releases: `16:35:43.123 INFO logger message`.
 */
const labHeaderPattern = /^(\d\d:\d\d:\d\d\.\d{3}) (DEBUG|INFO|WARN|ERROR) \S+ /;
/** Matches a log level anywhere, for an application's logger or a line pasted without its timestamp. */
const anyLevel =
  /(?:^|[\s[|])(DEBUG|INFO|WARN|ERROR|FATAL|SEVERE)(?:ING)?(?:[\s\]:|]|$)|\blevel=(debug|info|warn|error|fatal)(?:ing)?\b/;
/**
 * Matches a line that begins with an exception. A word such as ERROR in that line is part of the exception's text, not
 * a log level.
 */
const beginsWithException = /^\s*(?:Caused by: )?[a-z][\w.$]*(?:Exception|Error|Throwable): /;
const anyTime = new RegExp(dateTime);
/**
 * Matches the rest of a header after the level: `thread - `, or `[thread] logger : ` with the optional process id of
 * Spring Boot's layout.
 */
const afterLevel = /^\s*(?:\S+ - |(?:\d+ --- )?(?:\[[^\]]*\] +)+\S+ +[-:] )?/;
const headerMax = 140;

/** Parses a header in Apache RocketMQ's default format. This is the fast path for nearly all lines of a large log. */
export function parseDefaultHeader(line: string, pattern = defaultHeaderPattern): LogLineHeader | null {
  const found = pattern.exec(line);
  if (found === null) return null;
  const ms = found[2] === undefined ? 0 : Number(found[2]);
  return { format: 'release', time: found[1]!, ms, level: levelOf(found[3]), length: found[0].length };
}

/** The header of a line in any format; null if the line has none, as in a stack trace. */
export function parseAnyHeader(line: string): LogLineHeader | null {
  const known = parseDefaultHeader(line);
  if (known !== null) return known;
  const lab = labHeaderPattern.exec(line);
  if (lab !== null) return { format: 'other', time: lab[1]!, ms: 0, level: levelOf(lab[2]), length: lab[0].length };
  const prefixed = parseDefaultHeader(line, behindUnknownPrefix);
  if (prefixed !== null) return prefixed;
  const start = line.slice(0, headerMax);
  const level = anyLevel.exec(start);
  if (level === null || beginsWithException.test(start)) return null;
  const time = anyTime.exec(start)?.[0] ?? null;
  const end = level.index + level[0].length;
  const length = end + afterLevel.exec(line.slice(end, end + headerMax))![0].length;
  return { format: 'other', time, ms: 0, level: levelOf((level[1] ?? level[2]!).toUpperCase()), length };
}

function levelOf(word: string | undefined): LogEntryLevel {
  if (word === undefined || word === 'INFO' || word === 'DEBUG') return 'INFO';
  return word === 'WARN' ? 'WARN' : 'ERROR';
}

/** Matches a line that names a Java exception and is not a stack frame. Captures the class. */
export const exceptionLinePattern =
  /^(?!\s*at ).{0,200}?\b([a-z]\w{0,40}\.(?:[A-Z][\w$]{0,80})?(?:Exception|Error|Throwable))(?::|\s*$)/;

/**
 * Matches the prefix that a log collector adds to a line. The groups capture the pod, the Compose service, a path (in
 * two forms) and the host. They are unnamed, because named groups would allocate an object for every line.
 */
const prefix = new RegExp(
  `^(?:${[
    String.raw`\[pod/([^/\]]+/[^/\]]+)\] ?`, // kubectl logs --prefix
    String.raw`([a-z][\w.-]*) +\|(?: |$)`, // docker compose logs; lower case only, to exclude a logger's own columns
    // Context lines of grep -r, which have dashes instead of colons. The lookahead excludes a dash that begins the date
    // in a rotated file's name.
    String.raw`([^\s:]+?\.(?:log|out)(?:\.\d+)?)-(?![\d-]+(?:\.\w+)?:)(?:(?!${dateTime})\d+-)?`,
    String.raw`([^\s:]+\.(?:log|out)[^\s:]*):(?:\d+:)?`, // grep -r
    String.raw`[A-Z][a-z]{2} [ \d-]{2,10} [\d:]{8} (?:[A-Z+\d]{2,5} )?(\S+ [^\s[]+)\[\d+\]: ?`, // journalctl
  ].join('|')})?` +
    // The timestamp that the `--timestamps` option adds, and that container runtimes write in their log files.
    String.raw`(?:\d{4}-\d\d-\d\dT[\d:]{8}\.\d{4,9}(?:Z|[+-]\d\d:\d\d)(?: std(?:out|err) [FP])? ?)?`,
);

export interface UnwrappedLogLine {
  readonly text: string;
  readonly container?: string | undefined;
  readonly path?: string | undefined;
}

/**
 * Returns a line as its process wrote it, without what Docker, Kubernetes, journalctl or grep added. If the input is a
 * JSON record, the result can have several lines.
 */
export function unwrapLogLine(line: string): UnwrappedLogLine {
  if (line.startsWith('{"')) return { text: jsonMessage(line) };
  const found = prefix.exec(line)!;
  return { text: line.slice(found[0].length), container: found[1] ?? found[2] ?? found[5], path: found[3] ?? found[4] };
}

/**
 * Extracts the log text from a JSON record. Docker and Fluent Bit put it in `log`, Filebeat and Vector in `message`,
 * and journalctl in `MESSAGE`.
 */
function jsonMessage(line: string): string {
  try {
    const fields = JSON.parse(line) as JsonFields;
    const text = [logstashEntry(fields), fields.log, fields.message, fields.MESSAGE].find(
      (value) => typeof value === 'string',
    );
    return text === undefined ? line : restorePlainText(text).trimEnd();
  } catch {
    // A truncated JSON line is still searched for signatures.
    return line;
  }
}

type JsonFields = Readonly<Record<string, unknown>>;

/**
 * Rebuilds a log entry from a record of Logback's Logstash encoder, which writes the header and the stack trace as
 * separate fields. Returns null for any other record.
 */
function logstashEntry(fields: JsonFields): string | null {
  const parts = [fields['@timestamp'], fields.level, fields.thread_name, fields.message, fields.stack_trace ?? ''];
  if (!parts.every((part) => typeof part === 'string')) return null;
  const [time, level, , message, trace] = parts;
  return `${time} ${level} thread - ${message}\n${trace}`;
}
