import path from 'node:path';
import { type ISupportCodeLibrary, runCucumber } from '@cucumber/cucumber/api';
import type { Envelope, GherkinDocument, Pickle } from '@cucumber/messages';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { serverStates } from '../../../lab/assertions/states.ts';
import { allFaultNames, faults } from '../../../lab/faults/faults.ts';
import { serverPhraseTexts } from '../../../lab/trial/who.ts';
import { stepLines } from '../../report/scenarios/scenario-ids.ts';
import { type IgnoredFeatureLine, findIgnoredFeatureLines, ignoredFeatureLineText } from './dropped-steps.ts';
import { nearestStep } from './nearest-step.ts';
import { builtInStepSentences } from './sentences.ts';
import {
  cucumberEnvironment,
  runConfigurationOf,
  type ScenarioSelection,
  type StepDefinitionInfo,
  stepDefinitionsById,
} from '../runner/step-library.ts';
import { type StepRewording, findStepRewording } from './usual-wordings.ts';
import { nullStream } from '../runner/silent.ts';

/** A step in a feature file that matches no definition or more than one, or that Gherkin does not read as a step. */
export type UnmatchedStep = Mismatch | (IgnoredFeatureLine & { readonly uri: string });

interface Mismatch {
  readonly uri: string;
  readonly line: number;
  readonly text: string;
  /** All matching definitions if the step is ambiguous. Otherwise the closest one, if any is close. */
  readonly candidates: readonly StepDefinitionInfo[];
  readonly ambiguous: boolean;
  readonly rewording?: StepRewording | null;
}

/**
 * Finds dropped, undefined and ambiguous steps in the selected scenarios with a dry run.
 * @param also receives the dry run's Cucumber messages too
 */
export async function findUnmatchedSteps(
  selected: ScenarioSelection,
  library: ISupportCodeLibrary,
  also: (envelope: Envelope) => void = () => undefined,
): Promise<UnmatchedStep[]> {
  const steps = stepDefinitionsById(library);
  const pickles = new Map<string, Pickle>();
  const lines = new Map<string, number>();
  const found = new Map<string, UnmatchedStep>();
  const sources = new Map<string, string>();
  const scenarios = new Set<string>();
  const documents: GherkinDocument[] = [];
  const isCurrentStep = (text: string) => [...steps.values()].some(({ fits }) => fits(text));
  const listen = (envelope: Envelope) => {
    also(envelope);
    const { source, gherkinDocument, pickle, testCase } = envelope;
    if (source) sources.set(source.uri, source.data);
    if (gherkinDocument) documents.push(gherkinDocument);
    if (gherkinDocument) for (const [id, line] of stepLines(gherkinDocument)) lines.set(id, line);
    if (pickle) pickles.set(pickle.id, pickle);
    if (testCase) scenarios.add(pickles.get(testCase.pickleId)!.astNodeIds[0]!);
    for (const { pickleStepId, stepDefinitionIds = [] } of testCase?.testSteps ?? []) {
      if (pickleStepId === undefined || stepDefinitionIds.length === 1) continue;
      const { uri, steps: pickleSteps } = pickles.get(testCase!.pickleId)!;
      const { text, astNodeIds } = pickleSteps.find(({ id }) => id === pickleStepId)!;
      const rewording = findStepRewording(text, isCurrentStep);
      const near = rewording === null ? nearestStep(text, withSentences([...steps.values()], text)) : null;
      const candidates =
        stepDefinitionIds.length > 0 ? stepDefinitionIds.map((id) => steps.get(id)!) : near ? [near] : [];
      const wrong = {
        uri,
        line: lines.get(astNodeIds[0]!)!,
        text,
        candidates,
        ambiguous: stepDefinitionIds.length > 0,
        rewording,
      };
      found.set(`${uri}:${wrong.line}`, wrong);
    }
  };
  const configuration = await runConfigurationOf(selected);
  const dry = { ...configuration, support: library, runtime: { ...configuration.runtime, dryRun: true } };
  await runCucumber(dry, { ...cucumberEnvironment, stdout: nullStream() }, listen);
  const isStep = (text: string) => text !== '' && [...steps.values()].some(({ fits }) => fits(text));
  const dropped = documents.flatMap(({ uri = '', feature }) =>
    (feature ? findIgnoredFeatureLines(feature, sources.get(uri)!, isStep, scenarios) : []).map((mistake) =>
      Object.assign({ uri }, mistake),
    ),
  );
  return [...dropped, ...found.values()];
}

/**
 * Returns the candidates for a suggestion: the steps, plus their uses in the built-in features, because a
 * mistyped step is closer to a text with values than to a pattern. The subject of `said` is also combined with every
 * fault and state.
 */
function withSentences(steps: readonly StepDefinitionInfo[], said: string): StepDefinitionInfo[] {
  const subjects = serverPhraseTexts.filter((who) => said.toLowerCase().startsWith(`${who.toLowerCase()} `));
  const predicates = [
    ...allFaultNames.map((name) => faults[name].what),
    ...Object.values(serverStates).flatMap((states) => Object.keys(states)),
  ];
  const sentences = [
    ...builtInStepSentences(),
    ...subjects.flatMap((who) => predicates.map((predicate) => `${who} ${predicate}`)),
  ];
  const asWritten = steps
    .filter(({ text }) => /\{\w+\}/.test(text))
    .flatMap((step) => sentences.filter(step.fits).map((text) => Object.assign({}, step, { text })));
  return steps.concat(asWritten);
}

/**
 * Formats a location as `file:line` for the user. Cucumber's paths are relative to Switchlab's folder, but the user
 * expects paths relative to their own.
 */
export function featureLocationText({ uri, line }: Pick<Mismatch, 'uri' | 'line'>): string {
  return `${displayPath(path.resolve(projectRoot, uri))}:${line}`;
}

export function renderUnmatchedStep(wrong: UnmatchedStep): string {
  const head = `${featureLocationText(wrong)}: `;
  if ('problem' in wrong) return head + ignoredFeatureLineText(wrong);
  const { text, candidates, ambiguous, rewording } = wrong;
  const places = candidates.map((step) => `  ${step.text}  (${step.uri}:${step.line})`);
  if (ambiguous) return [`${head}several steps match "${text}":`, ...places].join('\n');
  if (rewording) {
    const steps = rewording.steps.map((step) => `  ${step}`);
    return [
      `${head}there is no step "${text}". Write:`,
      ...steps,
      ...(rewording.note === undefined ? [] : [rewording.note]),
    ].join('\n');
  }
  if (places.length === 0)
    return `${head}there is no step "${text}", and none is similar, so Switchlab probably cannot test this. Leave it out, or look for other words: ${switchlabCommand('list', 'steps')}`;
  return [`${head}there is no step "${text}". The closest match:`, ...places].join('\n');
}
