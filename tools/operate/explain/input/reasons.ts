// The exceptions and responses in a log entry, and what its text shows about the program that wrote it.
import { exceptionLine } from './line-format.ts';

/** A server's response, as the Java and Go clients print it. Codes of five digits are a client's own. */
export const responseText = /\bCODE: \d{1,4},? +DESC:|\bresponse code: \d{1,4}, remarks:/;

/** Whether a line names an exception or has a response, and is not a stack frame. */
export function isReason(line: string): boolean {
  return !line.startsWith('\t') && (exceptionLine.test(line) || responseText.test(line));
}

/** Every line of a log is tested, so a cheap search comes before the pattern. */
export function namesException(line: string): boolean {
  return (
    (line.includes('Exception') || line.includes('Error') || line.includes('Throwable')) && exceptionLine.test(line)
  );
}

const lostConnection =
  /\b(?:Remoting(?:Connect|Timeout|SendRequest)|\w*Connect(?:Timeout)?|\w*ClosedChannel|AsynchronousClose|NoRouteToHost|(?:Socket)?Timeout|Interrupted)Exception\b|Connection (?:reset|timed out)|Broken pipe|连接被对方重设|连接超时|断开的管道/;

/** DLedger signals the refusals of its protocol, such as of an unknown index, by exceptions with these codes. */
const raftRefusal = /DLedgerException: \[code=4\d\d,name=(?!DISK)/;

/**
 * Whether a line has an exception that no start or stop of a server explains. In a response, only the server's own text
 * counts.
 */
export function hasUnexpectedException(line: string): boolean {
  const lastResponse = line.split(responseText).at(-1)!;
  return (
    /(?:\w|\blang\.)(?:Exception|Error|Throwable)\b/.test(lastResponse) &&
    !lostConnection.test(lastResponse) &&
    !raftRefusal.test(lastResponse)
  );
}

/**
 * Normalizes a line, so that lines that differ only in addresses, offsets and times are equal. Response codes are
 * preserved.
 */
export function reasonKind(line: string): string {
  return line
    .slice(0, 300)
    .replace(/^\s*Caused by: /, '')
    .replaceAll(/(?<!CODE: \d*)\d+/g, '0')
    .slice(0, 160);
}

/** The release of a jar in a stack trace, as Logback appends it to each frame. */
const jarName =
  /\brocketmq-(?:client|remoting|common|broker|store|namesrv|controller|proxy|tools)-(\d+\.\d+\.\d+)\.jar/;

export function releaseIn(entry: string): string | null {
  return jarName.exec(entry)?.[1] ?? null;
}

/**
 * The Go client's log format, source files of other languages in a trace, and the packages of the Java client for gRPC.
 */
const otherClient =
  /\blevel=\w+ msg=|\w\.(?:go|cpp|cc|rs|js):\d|\w\.py", line \d|\w\.cs:line \d|\borg\.apache\.rocketmq\.client\.(?:java|apis)\./;

/** Whether the entry comes from a client other than Apache's Java remoting client. */
export const isOfOtherClient = (entry: string) => otherClient.test(entry);
