// Rewrites JSON that is embedded in any text, including errors from servers and libraries, so that it is easier to
// read. Nothing here depends on the words around the JSON.

const jsonStart = /:? (?=\{"|\[[[{"\d])/;
const token = /"((?:[^"\\]|\\.)*)"(:?)|\[\]|\{\}|\bnull\b|,(?! )|[{}]/g;
/** Matches Unix timestamps, which are removed because they mean nothing to a reader. */
const instant = /"\w+Ms":\d{13},|,"\w+Ms":\d{13}/g;
const plainTokens: Readonly<Record<string, string>> = { ',': ', ', '{': '(', '}': ')' };

/** Splits a message from its trailing JSON rows, as in `2 messages are lost: {"key":"1"}; {"key":"2"}`. */
export function splitMessageAndJson(message: string): readonly [text: string, data: string | null] {
  const at = jsonStart.exec(message);
  return at === null ? [message, null] : [message.slice(0, at.index), message.slice(at.index + at[0].length)];
}

/**
 * Formats JSON for use in a sentence: `{"master":null,"slaves":["a"]}` becomes `master none, slaves [a]`. The input is
 * not parsed, because it may be truncated.
 */
export function readableJson(json: string): string {
  const inner = json.replace(instant, '').replace(/^\{(".*)\}$|^\[(.+)\]$/, '$1$2');
  return inner.replaceAll(token, (all, text?: string, colon?: string) =>
    text === undefined ? (plainTokens[all] ?? 'none') : `${text}${colon === '' ? '' : ' '}`,
  );
}

export function readableMessage(message: string): string {
  const [, data] = splitMessageAndJson(message);
  return data === null ? message : message.slice(0, -data.length) + truncateWithEllipsis(readableJson(data));
}

/** The maximum length of a value in a sentence. The report's raw data has the full value. */
export const valueLengthMax = 160;

export function truncateWithEllipsis(text: string, lengthMax = valueLengthMax): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)} …` : text;
}
