import { isUtf8 } from 'node:buffer';

/**
 * Decodes a user's file as UTF-8, without a byte order mark. Each lone CR becomes LF, because few parsers treat it as a
 * line end. CRLF is kept. Throws if the file has another encoding.
 */
export function decodeText(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes).replaceAll(/\r(?!\n)/g, '\n');
  if (isUtf8(bytes)) return text;
  const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
  throw new Error(`line ${line} is in another encoding, such as UTF-16 or GBK: save the file as UTF-8`);
}
