// Texts are written in English, and `matrix/translations/<language>.yaml` maps each to its translation. As with
// gettext, the key is the text before its values are filled in: {0} stands for the first value.

import { AsyncLocalStorage } from 'node:async_hooks';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { projectRoot } from '../paths/project-root.ts';
import { countWithNoun } from './units.ts';

export const languages = ['en', 'zh-CN'] as const;

export type Language = (typeof languages)[number];

const current = new AsyncLocalStorage<{ readonly language: Language; readonly texts: ReadonlyMap<string, string> }>();

/** Runs `work`, and everything that it awaits, with texts in this language. */
export function inLanguage<T>(language: Language, work: () => T): T {
  return current.run({ language, texts: translationsOf(language) }, work);
}

export const currentLanguage = (): Language => current.getStore()?.language ?? 'en';

/**
 * A template tag that translates a text into the current language. Use it only inside functions: at module level it
 * would be evaluated before the language is known.
 */
export function t(
  pieces: TemplateStringsArray,
  ...values: readonly (string | number | boolean | null | undefined)[]
): string {
  const key = pieces.reduce((text, piece, i) => `${text}{${i - 1}}${piece}`);
  return translated(key).replaceAll(/\{(\d)\}/g, (_, i: string) => String(values[Number(i)]));
}

/**
 * Translates a text that comes from data, such as the prose of a plan. A text without a translation is returned
 * unchanged.
 */
export function translated(text: string): string {
  return current.getStore()?.texts.get(text) ?? text;
}

/**
 * Formats a count with its translated noun, as `countWithNoun` does in English. Chinese has no plural, so only the
 * singular has a translation.
 */
export function translatedCount(count: number, singular: string, plural?: string): string {
  const noun = translated(singular);
  return countWithNoun(count, noun, noun === singular ? plural : noun);
}

export function translationsOf(language: Language): ReadonlyMap<string, string> {
  if (language === 'en') return new Map();
  const text = readFileSync(path.join(projectRoot, 'matrix/translations', `${language}.yaml`), 'utf8');
  return parse(text, { mapAsMap: true }) as Map<string, string>;
}
