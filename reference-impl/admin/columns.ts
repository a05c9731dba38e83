/** Pads a value like Java's `%22s`: a positive width aligns right, a negative width left. */
export function padCell(value: string | number, width: number): string {
  const text = String(value);
  return width < 0 ? text.padEnd(-width) : text.padStart(width);
}

/** Formats as `yyyy-MM-dd HH:mm:ss,SSS` in local time, like `UtilAll.timeMillisToHumanString2`. */
export function formatLocalTime(timestampMs: number): string {
  const at = new Date(timestampMs);
  const two = (value: number) => String(value).padStart(2, '0');
  const day = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  const time = `${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
  return `${day} ${time},${String(at.getMilliseconds()).padStart(3, '0')}`;
}

/** Formats a number like a Java double: integers end in `.0`. */
export function formatJavaDouble(value: number): string {
  return Number.isInteger(value) ? `${value}.0` : String(value);
}
