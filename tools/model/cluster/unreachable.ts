import { errorText, SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { RefusedError } from '../../../reference-impl/client/refused.ts';
import { t } from '../../base/text/language.ts';

export type UnreachableReason =
  /**
   * The server is known to have stopped: the connection is refused, or the lab knows that the process has exited. If
   * there is other proof, `evidence` describes it.
   */
  | { readonly kind: 'stopped'; readonly evidence?: string }
  /** The server accepts connections, but is frozen, overloaded or starting. */
  | { readonly kind: 'timeout' }
  /** The lab knows that the process is running, but its readiness probe fails. */
  | { readonly kind: 'unready' }
  | { readonly kind: 'closed' }
  | { readonly kind: 'wrong-protocol' }
  /**
   * The server cannot be reached from this machine. It may be reachable from others, because containers and clouds have
   * private addresses.
   */
  | { readonly kind: 'no-route'; readonly detail: string };

const texts = () => ({
  stopped: t`is not running (connection refused)`,
  timeout: t`accepts connections but does not respond`,
  unready: t`does not respond`,
  closed: t`closes the connection without responding`,
  'wrong-protocol': t`does not speak RocketMQ's protocol`,
});

/** Describes why a server is unreachable, in words that follow its name, such as `does not respond`. */
export function unreachableText(unreachable: UnreachableReason): string {
  if (unreachable.kind === 'stopped' && unreachable.evidence !== undefined)
    return t`is not running (${unreachable.evidence})`;
  return unreachable.kind === 'no-route'
    ? t`cannot be reached from this machine: ${unreachable.detail}`
    : texts()[unreachable.kind];
}

/** Whether the server is known to be down. A server that is unreachable for any other reason may be running. */
export function isStopped({ unreachable }: { readonly unreachable: UnreachableReason | null }): boolean {
  return unreachable?.kind === 'stopped';
}

export function hasNoRoute({ unreachable }: { readonly unreachable: UnreachableReason | null }): boolean {
  return unreachable?.kind === 'no-route';
}

/** Classifies the failure of a request. Returns null if the server did respond, although with an error. */
export function classifyUnreachable(thrown: unknown): UnreachableReason | null {
  if (thrown instanceof RefusedError || !(thrown instanceof SwitchlabError)) return null;
  // An error without a cause means that TCP connected but the TLS handshake did not start.
  const isConnected =
    thrown.code === 'REMOTING_CONNECT_FAILED' && (thrown.cause === undefined || isTimeout(thrown.cause));
  if (isConnected || isTimeout(thrown)) return { kind: 'timeout' };
  if (thrown.code === 'REMOTING_CONNECTION_CLOSED')
    return { kind: thrown.cause === undefined ? 'closed' : 'wrong-protocol' };
  if (thrown.code !== 'REMOTING_CONNECT_FAILED') return null;
  const detail = errorText(thrown.cause);
  return detail.includes('ECONNREFUSED') ? { kind: 'stopped' } : { kind: 'no-route', detail };
}

export function isTimeout(thrown: unknown): boolean {
  return thrown instanceof SwitchlabError && thrown.code === 'REMOTING_TIMEOUT';
}

export function isFrameTooLarge(thrown: unknown): boolean {
  return thrown instanceof SwitchlabError && (thrown.cause as SwitchlabError | undefined)?.code === 'FRAME_TOO_LARGE';
}

export function refusalText(thrown: unknown): string {
  return isFrameTooLarge(thrown) ? "the response is larger than Switchlab's limit of 16 MiB" : errorText(thrown);
}
