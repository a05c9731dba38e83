import path from 'node:path';

/** The machine and process that wrote a log, as inferred from the file name. */
export interface LogWriter {
  /** The machine or container: processes of one source share a clock. */
  readonly source: string;
  /** The name of the process on that machine. For a broker, it equals `source`. */
  readonly process: string;
  /** Apache RocketMQ's name for this log, such as `store` or `broker_default`; null for any other file. */
  readonly log: string | null;
}

/** Matches log file names such as `broker.log`, `broker.3.log.gz`, `broker.log.2026-12-22.gz` and `kubectl.out`. */
export const logFileNamePattern = /\.(log|out|txt)\b[^/]*$/i;

const releaseLogs =
  'broker|controller|namesrv|store|storeerror|remoting|dledger|jraft|pop|lite|stats|transaction|watermark|protection|lock|filter|' +
  'coldctr|commercial|auth_audit|timer|proxy|rocksdb|tools|tiered_?store';
const releaseLog = `(?<log>(?<kind>${releaseLogs})(?:_(?:default|metrics|traffic))?)`;
/**
 * Supported file naming schemes: `store.log` and, in a flat folder, `store.mq-1.log`, `store.log.mq-1`,
 * `store-mq-1.log` and `mq-1-store.log`.
 */
const namings = [
  new RegExp(String.raw`^${releaseLog}\.(?<host>.*)$`),
  new RegExp(String.raw`^(?<host>.+)[-_.]${releaseLog}(?:\.[\d.-]*)?\.log\b`),
  new RegExp(String.raw`^(?<log>(?<kind>store))[-_](?<host>.*)$`),
  new RegExp(String.raw`^(?<log>(?<kind>broker))[-_](?<host>broker.*)$`),
];
/** Matches the parts of a file name that come from rotation and compression, and so are not part of a host name. */
const noHost = /^(log|out|txt|gz|\d{1,3}|\d{4}-?\d\d-?\d\d[\d-]*|)$/;
/** Logs written by processes other than brokers. */
const besideBrokers = new Set(['controller', 'dledger', 'jraft', 'namesrv', 'proxy', 'tools']);
/** Apache RocketMQ's default log folders, whose names do not identify a machine. */
const usualFolders = new Set(['rocketmqlogs', 'otherdays', 'logs']);

/**
 * Infers from a log file's name which machine and process wrote it.
 * @param top used as the machine name when `name` contains neither a folder nor a host
 */
export function inferLogWriter(name: string, top: string): LogWriter {
  const named = namings
    .map((naming) => naming.exec(path.basename(name))?.groups)
    .find((groups) => groups !== undefined);
  if (named === undefined) return logWriterNamed(name.replace(logFileNamePattern, ''));
  const folders = path.dirname(name).split(path.sep);
  while (usualFolders.has(folders.at(-1) ?? '')) folders.pop();
  const parts = named.host!.replace(/\b\d+(\.\d+){3}\b/, (ip) => ip.replaceAll('.', '_')).split('.');
  const host = parts.filter((part) => !noHost.test(part)).join('.');
  const source = [...folders, host].filter((part) => part !== '' && part !== '.').join('/') || top;
  return { source, process: besideBrokers.has(named.kind!) ? `${source} ${named.kind}` : source, log: named.log! };
}

export function logWriterNamed(name: string): LogWriter {
  return { source: name, process: name, log: null };
}

/**
 * Whether a process name belongs to the writer of the given kind of log.
 * @param kind one of the logs that brokers do not write, such as `tools`
 */
export function isProcessOfKind(process: string, kind: string): boolean {
  return process.endsWith(` ${kind}`);
}
