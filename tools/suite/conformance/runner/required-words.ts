/**
 * Returns words that occur in every sentence that matches a step's pattern. Looking for them rules out most steps
 * without their regular expressions, which are slow to compile.
 */
export function requiredWordsOf(pattern: string | RegExp): string[] {
  if (typeof pattern !== 'string' || pattern.includes('\\')) return [];
  const withoutOptionalText = pattern.replaceAll(/\(.*?\)/g, '()');
  return withoutOptionalText.split(' ').filter((word) => /^\w+$/.test(word));
}
