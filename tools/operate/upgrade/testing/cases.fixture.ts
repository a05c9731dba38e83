import path from 'node:path';
import { type Files, planForServers } from './planned.fixture.ts';
import type { InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { PlanVerb } from '../../../lab/upgrade/action.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { commandLine } from '../runbook/instruction-text.ts';
import { readPlan, withAcceptedIssues } from '../../../lab/upgrade/plan-file.ts';
import { referenceTarget } from '../../../lab/targets/reference.ts';
import { runbookOf } from '../runbook/runbook.ts';
import { sampleServers } from './samples.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { withNewImages } from '../platforms/images.ts';
import { writeFiles } from './containers.fixture.ts';

/** Regression cases: deployments whose runbook could lose a store, an account or an option. */
export const casesFolder = path.join(import.meta.dirname, 'cases');

export interface RunbookCase {
  readonly paths: readonly string[];
  readonly base?: string;
  readonly plan?: string;
  /** If true, the known issues that the plan would close a single group for are accepted. */
  readonly staysOpen?: boolean;
  readonly from?: string;
  readonly to?: string;
  /** The issues that the jars of `to` list as patched. */
  readonly patches?: readonly string[];
  /** The values of `--image`. */
  readonly images?: Readonly<Record<string, string>>;
}

/** Builds the runbook of a dry run, with accessors for the parts of its steps and its preparation. */
export async function runbookFor({
  paths,
  base = casesFolder,
  plan: name = 'fixed-roles',
  from = '4.9.7',
  to = '5.3.3',
  patches,
  images = {},
  staysOpen = false,
}: RunbookCase) {
  const release = (rocketmq: string) => ({
    ...referenceTarget(rocketmq.startsWith('4.') ? 'old' : 'new'),
    name: rocketmq,
    rocketmq,
  });
  const servers = withNewImages(sampleServers(paths, { base }), new Map(Object.entries(images)));
  const plan = withAcceptedIssues(readPlan(name), () => staysOpen);
  const files = await planForServers(servers, plan, { ...release(to), patches }, release(from));
  const assessment = {
    ...runbookSectionsOf(files),
    hazards: null,
    advice: null,
    ownServer: null,
    fixFirst: [],
    notes: [],
  };
  const input = { plan, files, masters: files.masters, assessment, rehearsed: null };
  const stepOf = (verb: PlanVerb, server: string) =>
    files.script.find(
      ({ action, members }) => action.verb === verb && members.some((member) => member.name === server),
    )!;
  const handOf = (verb: PlanVerb, server: string, isRollback = false) => {
    const step = stepOf(verb, server);
    const hand = isRollback ? step.rollback!.hand : step.hand;
    return hand[
      Math.min(
        hand.length - 1,
        step.members.findIndex((member) => member.name === server),
      )
    ]!.parts;
  };
  return {
    files,
    input,
    runbook: runbookOf(input),
    partsOf: (verb: PlanVerb, server: string) => handOf(verb, server),
    rollbackOf: (verb: PlanVerb, server: string) => handOf(verb, server, true),
    preparation: assessment.preparation.flatMap(({ hand }) => hand.flatMap(({ parts }) => parts)),
  };
}

export async function runbookForFiles(
  files: Files,
  more: Omit<RunbookCase, 'paths' | 'base'> = {},
): ReturnType<typeof runbookFor> {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  return await runbookFor({ paths: ['.'], base: folder.path, ...more });
}

export function commandsAmong(parts: readonly InstructionPart[]): string[] {
  return parts.flatMap((part) => (part.kind === 'command' ? [commandLine(part)] : []));
}

/** Returns each edited line as `file:line new text`. */
export function editsAmong(parts: readonly InstructionPart[]): string[] {
  return parts.flatMap((part) =>
    part.kind === 'edit' ? part.lines.map(({ line, after }) => `${part.file}:${line} ${after.trim()}`) : [],
  );
}
