import type { RequestGuard, RequestHandler } from '../../remoting/types.ts';

export type HandlersByCode = Readonly<Record<number, RequestHandler>>;

/** Wraps a port's handlers and guard so that their requests are counted and timed. */
export interface RequestInstrumentation {
  handlers(handlers: HandlersByCode): HandlersByCode;
  /** Counts requests that the guard refuses or that have no handler. */
  guard(guard: RequestGuard | null, handlers: HandlersByCode): RequestGuard;
}

export interface ExportedMetrics {
  readonly requests: RequestInstrumentation;
  /**
   * Renders the Prometheus page.
   * @param waitingSends the number of sends that await their response
   */
  text(waitingSends: number): string;
}
