// A consumer's subscription to one topic, as in a heartbeat (request 34) and in the response to request 203. Its JSON
// fields are:
// classFilterMode bool | codeSet [int] | expressionType | subString | subVersion long | tagsSet [text] | topic
import { javaHashCode } from '../../base/bytes.ts';
import {
  booleanField,
  type BodyFields,
  fieldsOf,
  numberField,
  textField,
  readStringList,
} from '../../remoting/bodies/fields.ts';

export interface SubscriptionData {
  readonly topic: string;
  readonly subString: string;
  /** `TAG_EXPRESSION_TYPE`, `SQL92_EXPRESSION_TYPE`, or any other string that the client sent. */
  readonly expressionType: string;
  readonly subVersion: number;
  readonly tagsSet: readonly string[];
  readonly codeSet: readonly number[];
  readonly classFilterMode: boolean;
}

export const TAG_EXPRESSION_TYPE = 'TAG';
export const SQL92_EXPRESSION_TYPE = 'SQL92';

/**
 * Whether a subscription of this expression type filters by tag. A pull with an empty type counts as a tag subscription
 * without tags.
 */
export function isTagType(type: string): boolean {
  return type === TAG_EXPRESSION_TYPE || type === '';
}

/**
 * Parses a request's expression like `FilterAPI`, or returns null if it is invalid. Tags are split on `||` and trimmed.
 * Only an empty expression or exactly `*` matches all messages; `* ` is a tag.
 */
export function parseSubscription(
  topic: string,
  expression: string | null,
  type: string | null,
): SubscriptionData | null {
  const expressionType = type ?? TAG_EXPRESSION_TYPE;
  const isOfTags = expressionType === TAG_EXPRESSION_TYPE;
  const isAll = !expression || expression === '*';
  if (!isOfTags && !expression) return null;
  const parts = isAll || !isOfTags ? [] : expression.split('||');
  if (parts.length > 0 && parts.every((part) => part === '')) return null;
  const tags = parts.flatMap((tag) => tag.trim() || []);
  return {
    topic,
    subString: isAll ? '*' : expression,
    expressionType,
    subVersion: Date.now(),
    tagsSet: [...new Set(tags)],
    codeSet: [...new Set(tags.map((tag) => javaHashCode(tag)))],
    classFilterMode: false,
  };
}

/** Decodes a subscription. Missing fields get the defaults of the Java class. */
export function readSubscription(value: unknown): SubscriptionData {
  const fields = fieldsOf(value, 'SubscriptionData');
  return {
    topic: textField(fields, 'topic') ?? '',
    subString: textField(fields, 'subString') ?? '',
    // The Go client sends an empty type if the selector has none.
    expressionType: textField(fields, 'expressionType') || TAG_EXPRESSION_TYPE,
    subVersion: subVersionOf(fields),
    tagsSet: readStringList(fields.tagsSet, 'tagsSet'),
    codeSet: readStringList(fields.codeSet, 'codeSet').map(Number),
    classFilterMode: booleanField(fields, 'classFilterMode'),
  };
}

/**
 * Reads `subVersion` as a number. The Go client sends nanoseconds, which exceed 2^53. The value is rounded in the same
 * way as the field of the pull header with which it is compared.
 */
function subVersionOf(fields: BodyFields): number {
  const { subVersion } = fields;
  return typeof subVersion === 'bigint' ? Number(subVersion) : numberField(fields, 'subVersion', 0);
}

/** The fields in the order in which Java serializes them. */
export function subscriptionFields(subscription: SubscriptionData) {
  const { classFilterMode, codeSet, expressionType, subString, subVersion, tagsSet, topic } = subscription;
  return { classFilterMode, codeSet, expressionType, subString, subVersion, tagsSet, topic };
}
