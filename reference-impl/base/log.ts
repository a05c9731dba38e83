import pino from 'pino';

export interface Log {
  debug(fields: object, text: string): void;
  info(fields: object, text: string): void;
  warn(fields: object, text: string): void;
  error(fields: object, text: string): void;
  child(fields: object): Log;
}

/**
 * Creates a logger that writes JSON lines to standard error, synchronously so that a kill loses none. Standard output
 * is reserved for the lines that Apache RocketMQ prints.
 * @param level the lowest level to write, unless `SWITCHLAB_LOG` overrides it
 */
export function createLog(name: string, level: 'debug' | 'info' | 'warn' | 'error' = 'info'): Log {
  return pino(
    { name, level: process.env.SWITCHLAB_LOG ?? level, timestamp: pino.stdTimeFunctions.isoTime },
    pino.destination({ dest: 2, sync: true }),
  );
}

export const silentLog: Log = {
  debug() {},
  info() {},
  warn() {},
  error() {},
  child: () => silentLog,
};
