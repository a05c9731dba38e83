/**
 * Decodes configuration text as UTF-8, which its author probably wrote. RocketMQ reads it as ISO-8859-1, so this is for
 * display only: rules must check the raw value.
 */
export function decodedForDisplay(text: string): string {
  return text.replaceAll(/[\x80-\xff]+/g, (run) => Buffer.from(run, 'latin1').toString());
}
