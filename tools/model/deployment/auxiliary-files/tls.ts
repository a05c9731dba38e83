import path from 'node:path';
import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import { readTlsSettings } from '../../../../reference-impl/tls/settings.ts';
import { certificateFaults } from './certificates.ts';
import type { TlsFile } from './auxiliary-file.ts';
import type { SourceReader, FileAccess } from '../platforms/reader.ts';

/** Reads the file that `-Dtls.config.file` names. */
export const tlsFileReader: SourceReader = {
  accepts: (name, text) => name.endsWith('.properties') && /^\s*tls\./m.test(text),
  read: (files, around) => ({
    confs: [],
    workloads: [],
    leftOut: [],
    auxiliaryFiles: files.map((file) => readFile(file.path, around)),
  }),
};

function readFile(file: string, around: FileAccess): TlsFile {
  const pairs = around.pairs(file) ?? [];
  const faults = certificateFaults(settingsOf(pairs), (named) => textBeside(file, named, around));
  return {
    kind: 'tls',
    path: file,
    pairs,
    faults: faults.map(({ key, file: of, why }) => ({ key, text: `${of} ${why}` })),
  };
}

function settingsOf(pairs: readonly PropertyLine[]) {
  const properties = pairs.map(({ key, value }) => [key, value] as const);
  return readTlsSettings(new Map([...properties, ['tls.config.file', '']]), 'new');
}

/**
 * Reads the certificate or key file `named`, to which the TLS settings in `file` refer. The files may have been copied
 * from another machine, so the folders near `file` are searched too.
 */
function textBeside(file: string, named: string, around: FileAccess): string | null {
  const folder = path.dirname(file);
  const name = path.basename(named);
  const within = path.basename(path.dirname(named));
  const places = [
    named,
    path.join(folder, name),
    path.join(folder, within, name),
    path.join(folder, '..', within, name),
  ];
  return places.map((place) => around.text(place)).find((text) => text !== null) ?? null;
}
