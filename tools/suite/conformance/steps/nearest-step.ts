import { editDistanceRatio } from '../../../base/text/nearest.ts';
import { editDistance as align } from '../../../../reference-impl/base/edit-distance.ts';
import { areOpposite } from './opposites.ts';
import type { StepDefinitionInfo } from '../runner/step-library.ts';

/**
 * The edit cost of matching a word to a step's parameter. It is higher than for an equal word, and lower than for a
 * different word.
 */
const parameterMatchCost = 0.5;
/** A step that differs in more than this fraction of its words is not suggested. */
const differenceMax = 0.5;
/** A word that differs in more than this fraction of its letters is another word, and not a misspelling. */
const misspellingMax = 0.34;
const fillers: ReadonlySet<string> = new Set(['a', 'an', 'the', 'is', 'are', 'has', 'have']);

/**
 * Returns the step of which a sentence is a misspelling or a part, or null. A step that lacks any significant word of
 * the sentence is not suggested, because it means something else.
 */
export function nearestStep(said: string, steps: readonly StepDefinitionInfo[]): StepDefinitionInfo | null {
  const words = wordsOf(said);
  const measured = steps
    .map((step) => ({ step, stepWords: wordsOf(step.text) }))
    .filter(({ stepWords }) =>
      words.every((word) => fillers.has(word) || stepWords.some((other) => isAlike(word, other))),
    )
    .filter(({ step }) => !areOpposite(said, step.text))
    .map(({ step, stepWords }) => ({
      step,
      difference: distance(words, stepWords) / Math.max(words.length, stepWords.length),
    }));
  const [best] = measured.sort((a, b) => a.difference - b.difference);
  return best !== undefined && best.difference <= differenceMax ? best.step : null;
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().replaceAll(/[(),]/g, '').split(/\s+/);
}

function isAlike(word: string, ofStep: string): boolean {
  return fitsParameter(word, ofStep) || editDistanceRatio(word, ofStep) <= misspellingMax;
}

function fitsParameter(word: string, ofStep: string): boolean {
  return (ofStep === '{int}' && /^\d+$/.test(word)) || (ofStep === '{setting}' && word.includes('='));
}

/**
 * Returns the edit distance between two sentences, counted in words. The cost of replacing a word depends on how many
 * of its letters differ.
 */
function distance(said: readonly string[], pattern: readonly string[]): number {
  return align(said, pattern, (word, ofStep) =>
    fitsParameter(word, ofStep) ? parameterMatchCost : editDistanceRatio(word, ofStep),
  );
}
