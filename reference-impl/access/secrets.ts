/** Matches settings that hold passwords or tokens, including misspelled keys. */
const secretLine =
  /^([^=\n]*(?:password|secret|credential|authenticationUser|exporterHeader|socksProxy)[^=\n]*=)(?!\{\}$).*$/gim;

export function withoutSecrets(lines: string): string {
  return lines.replaceAll(secretLine, '$1');
}
