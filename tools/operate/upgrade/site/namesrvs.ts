import { parseEndpoint } from '../../../model/deployment/host.ts';

/**
 * Splits the values of `--namesrv` into files and addresses.
 * @param exists whether there is a file of that name
 */
export function parseNamesrvOption(given: readonly string[], exists: (name: string) => boolean) {
  const isAddress = (text: string) =>
    !exists(text) && splitSemicolonList(text).every((item) => parseEndpoint(item) !== null);
  return {
    files: given.filter((text) => !isAddress(text)),
    addresses: given.filter(isAddress).flatMap(splitSemicolonList),
  };
}

export function splitSemicolonList(text: string): string[] {
  return text
    .split(';')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}
