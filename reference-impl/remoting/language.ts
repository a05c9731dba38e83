/** The names of Java's `LanguageCode`, by ordinal. Release 4.9 has them up to RUST. */
const languageNames = [
  'JAVA',
  'CPP',
  'DOTNET',
  'PYTHON',
  'DELPHI',
  'ERLANG',
  'RUBY',
  'OTHER',
  'HTTP',
  'GO',
  'PHP',
  'OMS',
  'RUST',
  'NODE_JS',
] as const;

const ordinals = new Map<unknown, number>(languageNames.map((name, ordinal) => [name, ordinal]));

/** The language that both releases put in the frames they send. */
export const javaLanguage = 0;

/** The ordinal for an unknown language, which is never an error. */
export const unknownLanguage = -1;

export function languageOrdinal(name: unknown): number {
  return ordinals.get(name) ?? unknownLanguage;
}

export function languageName(ordinal: number): string | undefined {
  return languageNames[ordinal];
}
