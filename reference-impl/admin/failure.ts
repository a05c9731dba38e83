import { errorText, SwitchlabError } from '../base/errors.ts';
import type { Release } from '../base/release.ts';
import { RefusedError } from '../client/refused.ts';
import { RequestCode } from '../remoting/codes.ts';

const faqUrl = {
  old: 'http://rocketmq.apache.org/docs/faq/',
  new: 'https://rocketmq.apache.org/docs/bestPractice/06FAQ',
} as const;

/** A failure detected by mqadmin itself, with the response code that Apache's client assigns to it. */
export class ToolFailure extends Error {
  override name = 'ToolFailure';
  readonly responseCode: number;

  constructor(responseCode: number, text: string) {
    super(text);
    this.responseCode = responseCode;
  }
}

/** Invalid or conflicting options, which Apache's mqadmin reports before it sends any request. */
export class IllegalArgument extends Error {
  override name = 'IllegalArgument';
}

/** Requests whose failure Apache's client reports as MQClientException rather than MQBrokerException. */
const clientSideCodes: ReadonlySet<number> = new Set([
  RequestCode.GET_ROUTEINFO_BY_TOPIC,
  RequestCode.UPDATE_AND_CREATE_TOPIC,
  RequestCode.UPDATE_CONTROLLER_CONFIG,
  RequestCode.GET_CONTROLLER_CONFIG,
  RequestCode.UPDATE_NAMESRV_CONFIG,
  RequestCode.GET_NAMESRV_CONFIG,
  RequestCode.DELETE_TOPIC_IN_BROKER,
  RequestCode.DELETE_TOPIC_IN_NAMESRV,
  RequestCode.DELETE_KV_CONFIG,
  RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
  RequestCode.DELETE_SUBSCRIPTIONGROUP,
  RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
  RequestCode.UPDATE_AND_CREATE_ACL_CONFIG,
  RequestCode.DELETE_ACL_CONFIG,
  RequestCode.UPDATE_GLOBAL_WHITE_ADDRS_CONFIG,
]);

/** Requests whose failure message includes the broker's address. */
const namedBrokerCodes: ReadonlySet<number> = new Set([
  RequestCode.UPDATE_BROKER_CONFIG,
  RequestCode.GET_BROKER_CONFIG,
  RequestCode.GET_BROKER_CLUSTER_ACL_INFO,
  RequestCode.GET_BROKER_CLUSTER_ACL_CONFIG,
]);

/** Formats a failure like Apache's mqadmin, without stack frames. Scripts match `CODE:` and the exception names. */
export function failureText(javaClass: string, thrown: unknown, release: Release): string {
  if (thrown instanceof IllegalArgument) return `java.lang.IllegalArgumentException: ${thrown.message}`;
  return `org.apache.rocketmq.tools.command.SubCommandException: ${javaClass} command failed\nCaused by: ${formatAsJavaException(thrown, release)}`;
}

/** Formats an error as the Java exception that Apache's mqadmin would print. */
export function formatAsJavaException(thrown: unknown, release: Release): string {
  if (thrown instanceof RefusedError) {
    const name = clientSideCodes.has(thrown.requestCode) ? 'MQClientException' : 'MQBrokerException';
    const where = namedBrokerCodes.has(thrown.requestCode) ? ` BROKER: ${thrown.address}` : '';
    return codeText(name, thrown.responseCode, thrown.remark + where, release);
  }
  if (thrown instanceof ToolFailure) return codeText('MQClientException', thrown.responseCode, thrown.message, release);
  const code = thrown instanceof SwitchlabError ? thrown.code : null;
  const connect = /^Connect to (\S+) failed/.exec(errorText(thrown));
  if (code === 'REMOTING_CONNECT_FAILED' && connect !== null) {
    return `org.apache.rocketmq.remoting.exception.RemotingConnectException: connect to ${connect[1]} failed`;
  }
  if (code === 'REMOTING_TIMEOUT') {
    return `org.apache.rocketmq.remoting.exception.RemotingTimeoutException: ${errorText(thrown)}`;
  }
  return thrown instanceof SwitchlabError ? thrown.describe() : errorText(thrown);
}

function codeText(name: string, code: number, text: string, release: Release): string {
  const more = text.includes('\nSee ') ? '' : `\nFor more information, please visit the url, ${faqUrl[release]}`;
  return `org.apache.rocketmq.client.exception.${name}: CODE: ${code}  DESC: ${text}${more}`;
}
