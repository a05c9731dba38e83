/**
 * Detects UTF-16 by its byte order mark. PowerShell redirects output as UTF-16, as in `helm template chart >
 * rendered.yaml`.
 */
export function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  return bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : 'utf-8';
}

/**
 * Decodes a text file as UTF-8 or UTF-16. Each lone CR is converted to LF, because few parsers treat it as a line end.
 * CRLF is kept.
 */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes).replaceAll(/\r(?!\n)/g, '\n');
}
