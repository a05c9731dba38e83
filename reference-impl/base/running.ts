/** A started server. Its program prints `addresses` in the `ready` line, and calls `stop` on SIGTERM. */
export interface RunningServer {
  /** Listening addresses by name (`remoting`, `ha`, `controller`), for the ready line and for tests. */
  readonly addresses: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}
