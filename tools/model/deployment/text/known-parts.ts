/** What a shell or a template engine replaces. Forms that can nest extend to the last closing mark, or to the end. */
const expression = new RegExp(
  [
    /\$\{[^{}]*\}|\$\([^()]*\)/,
    /\$\{(?:.*\}|.*)|\$\((?:.*\)|.*)|`(?:.*`|.*)/,
    /\$(?:\w+|[@*#])/,
    /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)|\{#.*?(?:#\}|$)|<%.*?(?:%>|$)/,
    /%\{.*?(?:\}|$)|#?\{[\w.]+\}|%\(\w+\)[sd]/,
    /__\w{1,64}__|@\w+@|<[\w-]+>/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

export const hasExpression = (text: string): boolean => expression.test(text);

/**
 * The literal text around the expressions of an unresolved value. Without an expression, any part of it may be
 * replaced.
 */
export function knownPartsOf(value: string): string[] {
  return hasExpression(value) ? value.split(expression) : [];
}
