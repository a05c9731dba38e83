/** Formats a list as `a, b, c, d and 9 more`, or as `none` if it is empty. */
export function listText(items: readonly (string | number)[]): string {
  const more = items.length > itemsMax ? ` and ${items.length - itemsMax} more` : '';
  return items.length === 0 ? 'none' : items.slice(0, itemsMax).join(', ') + more;
}

const itemsMax = 4;
