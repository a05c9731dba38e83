import { editDistanceRatio } from '../../../base/text/nearest.ts';
import { editDistance as align } from '../../../../reference-impl/base/edit-distance.ts';
import { areOpposite } from './opposites.ts';
import type { StepText } from '../runner/step-library.ts';

const parameter = /^\{[^}]*\}\S?$/;
/** The cost of matching a word to a parameter: more than an equal word, less than a different one. */
const parameterPrice = 0.5;
/** A step that differs in more than this fraction of its words is not suggested. */
const differenceMax = 0.5;

export function nearestStep(said: string, steps: readonly StepText[]): StepText | null {
  const words = wordsOf(said);
  const measured = steps
    .filter(({ text }) => !areOpposite(said, text))
    .map((step) => {
      const own = wordsOf(step.text);
      return { step, difference: distance(words, own) / Math.max(words.length, own.length) };
    });
  const [best] = measured.sort((a, b) => a.difference - b.difference);
  return best !== undefined && best.difference <= differenceMax ? best.step : null;
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().replaceAll(/[()]/g, '').split(/\s+/);
}

/**
 * Edit distance in words. A replacement costs according to the letters that differ, and a parameter matches any word.
 */
function distance(said: readonly string[], pattern: readonly string[]): number {
  return align(said, pattern, (word, own) => (parameter.test(own) ? parameterPrice : editDistanceRatio(word, own)));
}
