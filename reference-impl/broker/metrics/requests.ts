import type { MetricFamily } from '../../metrics/families.ts';
import type { Histogram } from '../../metrics/histogram.ts';
import { histogramTable } from '../../metrics/series-table.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RequestGuard, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import { type ResponseListener, MeasuredConnection } from './measured-connection.ts';
import type { HandlersByCode, RequestInstrumentation } from './types.ts';

const boundsMs = [1, 3, 5, 7, 10, 100, 1000, 2000, 3000];
const labels = ['protocol_type', 'is_long_polling', 'request_code', 'response_code', 'result'];
const flagOneway = 2;
const failed: ResponseInit = { code: ResponseCode.SYSTEM_ERROR };

/** Measures the latency of a broker's requests, and passes each response to the listener for its code. */
export class RequestMetrics implements RequestInstrumentation {
  /** The request whose handler is running. Null between requests, and while a suspended request is being completed. */
  current: RemotingCommand | null = null;
  /** Set if the current handler found no message. */
  foundNothing = false;
  readonly #latency;
  /** Histogram cache, keyed by request code, response code, and the oneway and long-polling flags. */
  readonly #histogramCache = new Map<number, Histogram>();
  readonly #connections = new WeakMap<Connection, MeasuredConnection>();
  readonly #answered: ResponseListener;

  /** @param listeners the functions to call with each response, keyed by request code */
  constructor(seriesMax: number, listeners: ReadonlyMap<number, ResponseListener>) {
    this.#latency = histogramTable(boundsMs, labels, seriesMax);
    this.#answered = (request, response, elapsedMs, wasHeld) => {
      this.#histogram(request, response.code, wasHeld).observe(elapsedMs);
      listeners.get(request.code)?.(request, response, elapsedMs, wasHeld);
    };
  }

  handlers(handlers: HandlersByCode): HandlersByCode {
    return Object.fromEntries(Object.entries(handlers).map(([code, handler]) => [code, this.#measured(handler)]));
  }

  guard(guard: RequestGuard | null, handlers: HandlersByCode): RequestGuard {
    return (request, connection) => {
      const refusal = guard?.(request, connection) ?? null;
      const isUnknown = handlers[request.code] === undefined;
      const code = refusal?.code ?? ResponseCode.REQUEST_CODE_NOT_SUPPORTED;
      // Count refused and unknown requests without using `#histogramCache`: clients can send arbitrary codes, which
      // would make the cache grow without bound.
      if (refusal !== null || isUnknown) this.#latency.at(...labelsOf(request, code, false)).observe(0);
      return refusal;
    };
  }

  family(): MetricFamily {
    const name = 'rocketmq_rpc_latency_milliseconds';
    return { name, type: 'histogram', help: 'Rpc latency', series: this.#latency.all() };
  }

  #measured(handler: RequestHandler): RequestHandler {
    return (request, connection) => {
      const measured = this.#connectionOf(connection);
      measured.recordArrival(request);
      this.current = request;
      this.foundNothing = false;
      let response: ReturnType<RequestHandler>;
      try {
        response = handler(request, measured);
      } catch (thrown) {
        measured.recordResponse(request, failed);
        throw thrown;
      } finally {
        this.current = null;
      }
      if (response === undefined) {
        if (this.foundNothing || request.code === RequestCode.NOTIFICATION) measured.recordSuspension(request);
      } else if (response instanceof Promise) {
        response.then(
          (late) => measured.recordResponse(request, late),
          () => measured.recordResponse(request, failed),
        );
      } else measured.recordResponse(request, response);
      return response;
    };
  }

  /** Returns the same wrapper for a connection each time, since groups identify members by connection. */
  #connectionOf(connection: Connection): MeasuredConnection {
    const known = this.#connections.get(connection);
    if (known !== undefined) return known;
    const made = new MeasuredConnection(connection, this.#answered);
    this.#connections.set(connection, made);
    return made;
  }

  #histogram(request: RemotingCommand, code: number, wasHeld: boolean): Histogram {
    const key = (request.code * 16_384 + code + 2048) * 4 + (request.flag & flagOneway) + Number(wasHeld);
    const known = this.#histogramCache.get(key);
    if (known !== undefined) return known;
    const opened = this.#latency.at(...labelsOf(request, code, wasHeld));
    this.#histogramCache.set(key, opened);
    return opened;
  }
}

function labelsOf({ code, flag }: RemotingCommand, responseCode: number, wasHeld: boolean): string[] {
  const result = (flag & flagOneway) === 0 ? 'success' : 'oneway';
  return ['remoting', String(wasHeld), nameOf(requestNames, code), nameOf(responseNames, responseCode), result];
}

const requestNames = namesOf(RequestCode);
const responseNames = namesOf(ResponseCode);

function namesOf(codes: Readonly<Record<string, number>>): ReadonlyMap<number, string> {
  return new Map(Object.entries(codes).map(([name, code]) => [code, name.toLowerCase()]));
}

function nameOf(names: ReadonlyMap<number, string>, code: number): string {
  return names.get(code) ?? String(code);
}
