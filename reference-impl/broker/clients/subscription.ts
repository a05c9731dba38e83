// SubscriptionData (heartbeat 34, code 203): classFilterMode bool | codeSet [int] | expressionType | subString |
// subVersion long
// | tagsSet [text] | topic
import { javaHashCode } from '../../base/bytes.ts';
import { booleanField, type Fields, fieldsOf, numberField, textField, textList } from '../../remoting/bodies/fields.ts';

export interface SubscriptionData {
  readonly topic: string;
  readonly subString: string;
  /** `TAG`, `SQL92`, or any other string that the client sent. */
  readonly expressionType: string;
  readonly subVersion: number;
  readonly tagsSet: readonly string[];
  readonly codeSet: readonly number[];
  readonly classFilterMode: boolean;
}

export const TAG = 'TAG';
export const SQL92 = 'SQL92';

/** Whether a subscription filters by tag. A pull with an empty type counts as one, with no tags. */
export function isTagType(type: string): boolean {
  return type === TAG || type === '';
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
  const expressionType = type ?? TAG;
  const isOfTags = expressionType === TAG;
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
    expressionType: textField(fields, 'expressionType') || TAG,
    subVersion: subVersionOf(fields),
    tagsSet: textList(fields.tagsSet, 'tagsSet'),
    codeSet: textList(fields.codeSet, 'codeSet').map(Number),
    classFilterMode: booleanField(fields, 'classFilterMode'),
  };
}

/** The Go client sends nanoseconds, beyond 2^53. They are rounded like the pull header that they are compared with. */
function subVersionOf(fields: Fields): number {
  const { subVersion } = fields;
  return typeof subVersion === 'bigint' ? Number(subVersion) : numberField(fields, 'subVersion', 0);
}

/** The fields in the order in which Java serializes them. */
export function subscriptionFields(subscription: SubscriptionData) {
  const { classFilterMode, codeSet, expressionType, subString, subVersion, tagsSet, topic } = subscription;
  return { classFilterMode, codeSet, expressionType, subString, subVersion, tagsSet, topic };
}
