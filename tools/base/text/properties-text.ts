import type { Settings } from '../input/settings-file.ts';

/**
 * Formats settings for `java.util.Properties`. A leading space in a value is escaped, because the parser would drop it.
 */
export function propertiesText(config: Settings): string {
  const escape = (value: string) =>
    value
      .replaceAll('\\', '\\\\')
      .replaceAll(/[^ -~]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .replace(/^ /, '\\ ');
  return Object.entries(config)
    .map(([key, value]) => `${key}=${escape(String(value))}\n`)
    .join('');
}
