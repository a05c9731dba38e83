import { decodedForDisplay } from '../../../../model/deployment/text/readable.ts';
import { escapeUnprintable } from '../../../../base/text/printable.ts';

/**
 * Prepares one line of text for display: values that RocketMQ reads as ISO-8859-1 are shown as the user wrote them, and
 * terminal control characters are escaped. Commands from `commandLine` are already printable and pass unchanged.
 */
export function displayText(text: string): string {
  // `printable` may have escaped some bytes of a value already.
  const decoded = text.replaceAll(/(?:[\x80-\xff]|\\u00[89a][\da-f]){2,}/g, (run) => {
    const written = decodedForDisplay(
      run.replaceAll(/\\u(\w{4})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
    );
    return written.includes('\ufffd') ? run : written;
  });
  return escapeUnprintable(decoded);
}

/** Applies `displayText` to a text of several lines. Line breaks and tabs are kept, so that a script can be pasted. */
export function displayTextLines(text: string): string {
  return text.replaceAll(/[^\n\t]+/g, displayText);
}
