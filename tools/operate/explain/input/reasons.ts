// Recognizes the exceptions and server responses in a log entry, and what the entry's text reveals about the program
// that wrote it.
import { exceptionLinePattern } from './line-format.ts';

/**
 * Matches a server's response as the Java and Go clients print it. Five-digit codes are not matched, because a client
 * generates them itself.
 */
export const serverResponsePattern = /\bCODE: \d{1,4},? +DESC:|\bresponse code: \d{1,4}, remarks:/;

/** Whether a line names an exception or has a response, and is not a stack frame. */
export function hasExceptionOrResponse(line: string): boolean {
  return !line.startsWith('\t') && (exceptionLinePattern.test(line) || serverResponsePattern.test(line));
}

/**
 * Whether a line names a Java exception. Every line of a log is tested, so a cheap substring search comes before the
 * regular expression.
 */
export function namesException(line: string): boolean {
  return (
    (line.includes('Exception') || line.includes('Error') || line.includes('Throwable')) &&
    exceptionLinePattern.test(line)
  );
}

const lostConnection =
  /\b(?:Remoting(?:Connect|Timeout|SendRequest)|\w*Connect(?:Timeout)?|\w*ClosedChannel|AsynchronousClose|NoRouteToHost|(?:Socket)?Timeout|Interrupted)Exception\b|Connection (?:reset|timed out)|Broken pipe|连接被对方重设|连接超时|断开的管道/;

/**
 * Matches the exceptions with which DLedger rejects a request as part of its protocol, for example because of an
 * unknown index.
 */
const raftRefusal = /DLedgerException: \[code=4\d\d,name=(?!DISK)/;

/**
 * Whether a line has an exception that the start or stop of a server cannot explain. If the line quotes a response,
 * only the text that the server sent is examined.
 */
export function hasUnexpectedException(line: string): boolean {
  const lastResponse = line.split(serverResponsePattern).at(-1)!;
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
export function normalizeReasonLine(line: string): string {
  return line
    .slice(0, 300)
    .replace(/^\s*Caused by: /, '')
    .replaceAll(/(?<!CODE: \d*)\d+/g, '0')
    .slice(0, 160);
}

/** Captures the release from a RocketMQ jar name, which Logback appends to each frame of a stack trace. */
const jarName =
  /\brocketmq-(?:client|remoting|common|broker|store|namesrv|controller|proxy|tools)-(\d+\.\d+\.\d+)\.jar/;

export function releaseInStackTrace(entry: string): string | null {
  return jarName.exec(entry)?.[1] ?? null;
}

/**
 * Matches signs of a client other than the Java remoting client: the Go client's log format, source files of other
 * languages in a stack trace, and the packages of the Java gRPC client.
 */
const otherClient =
  /\blevel=\w+ msg=|\w\.(?:go|cpp|cc|rs|js):\d|\w\.py", line \d|\w\.cs:line \d|\borg\.apache\.rocketmq\.client\.(?:java|apis)\./;

/** Whether the entry comes from a client other than Apache's Java remoting client. */
export const isFromOtherClient = (entry: string) => otherClient.test(entry);
