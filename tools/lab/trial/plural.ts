const irregular: Readonly<Record<string, string>> = { is: 'are', has: 'have' };

/** Puts the leading verb of a phrase into the plural: `is killed` becomes `are killed`. */
export function pluralVerb(text: string): string {
  return text.replace(/^(\w+?)s\b/, (verb, stem: string) => irregular[verb] ?? stem);
}
