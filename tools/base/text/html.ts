const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (character) => entities[character]!);
}

/** Markup that is safe to put on a page. Only `html` and `trustedHtml` create it. */
class Html {
  readonly #markup: string;

  constructor(markup: string) {
    this.#markup = markup;
  }

  get isEmpty(): boolean {
    return this.#markup === '';
  }

  toString(): string {
    return this.#markup;
  }
}

export type { Html };

/**
 * A value that can be inserted into an `html` template. `null` and `false` produce no output, so that a part can depend
 * on a condition.
 */
export type HtmlValue = Html | string | number | null | false | readonly HtmlValue[];

/** A template that escapes every value except the result of another template. Attribute values must be quoted. */
export function html(parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html {
  return new Html(parts.reduce((markup, part, i) => markup + markupOf(values[i - 1] ?? null) + part, ''));
}

/**
 * Marks a string as HTML without escaping it, for a page's style and script. Never pass it anything that a user or a
 * server wrote.
 */
export function trustedHtml(markup: string): Html {
  return new Html(markup);
}

export const noHtml = new Html('');

export function joinedHtml(items: readonly HtmlValue[], separator: HtmlValue): Html {
  return new Html(items.map(markupOf).join(markupOf(separator)));
}

function markupOf(value: HtmlValue): string {
  if (value === null || value === false) return '';
  if (value instanceof Html) return value.toString();
  return typeof value === 'object' ? value.map(markupOf).join('') : escapeHtml(String(value));
}
