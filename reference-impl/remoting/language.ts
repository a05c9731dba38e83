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

/** The ordinal of JAVA, the language code that releases 4.9 and 5 both put in the frames they send. */
export const javaLanguage = 0;

/** The ordinal used for a language code that is not in the list. An unknown language is never an error. */
export const unknownLanguage = -1;

export function languageOrdinal(name: unknown): number {
  return ordinals.get(name) ?? unknownLanguage;
}

export function languageName(ordinal: number): string | undefined {
  return languageNames[ordinal];
}
