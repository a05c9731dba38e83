import { z } from 'zod';
import { lossEvents } from '../../lab/judge/account.ts';
import { gateConditions, publishedChanges, reportSchemaVersion, verdicts } from './verdicts.ts';
import { lossKinds } from '../../lab/judge/checks.ts';
import { endingChoices, endingNames } from '../../lab/settings/endings.ts';
import { countSchema, failureDetailsSchema, millisecondsSchema } from './failure-schema.ts';

// The schema of `report.json`. The types in `types.ts` and `docs/report.schema.json` are derived from it.

const verdict = z.enum(verdicts).meta({
  id: 'verdict',
  description:
    'deviates: a known issue of the release, one of those in matrix/known-issues. inconclusive: the test could not be carried out, or a liveness check failed and did not fail when run again. unsupported: the tested server or this machine lacks what the scenario needs.',
});

const value = z.union([z.string(), z.number(), z.boolean()]);
const failure = z.string().nullable().describe('Message of the step that decided the verdict.');
const evidence = z.string().nullable().describe('Folder with its files, relative to the folder of the run.');

export const stepSchema = z
  .strictObject({
    kind: z.string().describe('Context, Action, Outcome, Hook; Unknown for a bare asterisk.'),
    keyword: z.string(),
    text: z.string(),
    status: z.enum(['PASSED', 'FAILED', 'SKIPPED', 'PENDING', 'UNDEFINED', 'AMBIGUOUS', 'UNKNOWN']),
    endedMs: z.number(),
    durationMs: millisecondsSchema,
    message: z.string().nullable(),
    failureDetails: failureDetailsSchema,
    verdict: verdict.optional(),
    awaitedLost: z.literal(true).optional().describe('The step waited for messages, all of which proved to be lost.'),
    credit: z
      .strictObject({
        issues: z.array(z.string()),
        isComplete: z.boolean().describe('The issues explain all of the failure that overload does not excuse.'),
        unexplainedMessages: countSchema.optional().describe('Lost messages that fit the mechanism of no issue.'),
      })
      .optional()
      .describe('The known issues that explain this failure, or a part of it.'),
  })
  .meta({ id: 'step' });

export const observationSchema = z
  .strictObject({
    what: z.string().describe('What was observed: online, traffic, switches, ledger, timing …'),
    value: z.union([z.boolean(), z.number(), z.string()]).describe('The observed value.'),
    text: z.string().describe('One sentence.'),
    atMs: z.number(),
  })
  .meta({ id: 'observation' });

export const ledgerSchema = z.strictObject({
  attempts: z.int().min(1),
  acknowledged: countSchema,
  stored: countSchema.describe(
    'Stored, but not flushed or replicated in time: FLUSH_DISK_TIMEOUT, FLUSH_SLAVE_TIMEOUT, SLAVE_NOT_AVAILABLE.',
  ),
  refused: countSchema,
  unknown: countSchema.describe('Timed out: the message may or may not be stored.'),
  delivered: countSchema,
});

const asked = z.strictObject({
  of: z.string().describe('Role, or name of one process.'),
  key: z.string(),
  value,
  default: value.nullable(),
});

const recovery = z.strictObject({
  client: z.string().describe('java:5.3.3, go'),
  version: z.string(),
  fault: z.string().describe('What happened to the master: is killed'),
  sendMs: millisecondsSchema.describe('Time until another broker first acknowledged a message.'),
  deliveryMs: millisecondsSchema.describe('Time until a message from that broker was first delivered.'),
  routePollMs: z.number().optional().describe("How often the client polls routes. Absent for a user's program."),
});

export const lossSchema = z
  .strictObject({
    answer: z
      .enum(['yes', 'no', 'unknown'])
      .describe('unknown: messages were missing but may yet have appeared, or they were not checked.'),
    parts: z.array(
      z.strictObject({
        kind: z.enum(lossKinds),
        count: countSchema.optional().describe('Messages, or queues.'),
        step: z
          .int()
          .min(1)
          .optional()
          .describe('The number of the step that found it, not counting preconditions. Absent for the final audit.'),
        ending: z.enum(endingNames).optional().describe('The ending that had begun when the final audit found it.'),
      }),
    ),
  })
  .meta({ id: 'loss', description: 'Whether messages were lost that the settings protect.' });

const messages = z
  .strictObject({
    acknowledged: countSchema.describe('Messages of all kinds. It equals the sum of the next five counts.'),
    found: countSchema,
    lost: countSchema,
    allowed: countSchema.describe('Lost, as the settings allow after an observed event.'),
    deleted: countSchema.describe('Expired, recalled, rolled back, or lost on purpose by a harmful upgrade plan.'),
    unchecked: countSchema,
    duplicated: countSchema
      .optional()
      .describe('How many were stored in their topic more than once. Absent if none was.'),
    allowances: z
      .array(
        z.strictObject({
          event: z.enum(lossEvents),
          broker: z.string(),
          atMs: z.number(),
          count: countSchema,
          survivor: z.string().optional().describe('A replica that had these messages when the broker failed.'),
        }),
      )
      .describe('The events that allowed losses.'),
  })
  .meta({
    id: 'messages',
    description: 'What became of the acknowledged messages. Absent if there were none.',
  });

export const scenarioRunSchema = z
  .strictObject({
    verdict,
    startedMs: z.number(),
    durationMs: millisecondsSchema,
    failure,
    failureDetails: failureDetailsSchema,
    evidence,
    loss: lossSchema.optional(),
    findings: z
      .array(z.string())
      .optional()
      .describe('What no known issue explains: the step, kind and check of each failure.'),
  })
  .meta({ id: 'run' });

export const scenarioSchema = z
  .strictObject({
    id: z
      .string()
      .optional()
      .describe('Stable id, from the tag @id:…; a row of an outline appends its own. Absent without that tag.'),
    hash: z.string().optional().describe('Of its steps and tables, the files that they name, and the profile.'),
    releases: z
      .array(z.string())
      .optional()
      .describe('The Apache releases of the servers that it started; for other servers, their targets.'),
    loss: lossSchema.optional(),
    messages: messages.optional(),
    plannedEnding: z
      .enum(endingChoices)
      .optional()
      .describe('The value of --ending that repeats its ending. Absent with --no-endings.'),
    plannedFaults: z
      .array(z.string())
      .optional()
      .describe('For a scenario of the gate, the roles and faults that its steps name, such as "master killed".'),
    clues: z
      .array(z.string())
      .optional()
      .describe(
        'For a failure, where to look: the faults around it, the servers, and fixed bugs that it resembles. The wording may change.',
      ),
    checks: z
      .array(z.string())
      .optional()
      .describe("The judge's checks that had evidence, whether they passed or not."),
    judge: z.int().optional().describe('The version of the checks that gave the verdict.'),
    savesChecks: z.literal(true).optional().describe('Its evidence has the input of each message check.'),
    uri: z.string().describe("Feature file, relative to the project's folder."),
    line: countSchema,
    feature: z.string(),
    rule: z.string(),
    name: z.string(),
    requirements: z.array(z.string().regex(/^CTL-/)).describe('CTL-… ids among its tags.'),
    tags: z.array(z.string().regex(/^@/)),
    verdict,
    startedMs: z.number(),
    durationMs: millisecondsSchema,
    steps: z.array(stepSchema),
    observations: z.array(observationSchema),
    failure,
    failureDetails: failureDetailsSchema,
    deviation: z.string().nullable().describe('Reason and reference of the known issue.'),
    knownIssue: z.string().optional().describe('Id of that issue.'),
    knownIssues: z
      .array(z.string())
      .optional()
      .describe('Ids of all issues that explain failed steps, also if another step is unexplained.'),
    absentIssues: z
      .array(z.string())
      .optional()
      .describe('Ids of issues that this build was presumed to have, and that would have failed the scenario.'),
    evidence,
    ledger: ledgerSchema
      .nullable()
      .describe('Sent messages by result, and deliveries to consumers. Null: nothing was sent.'),
    broken: z
      .array(
        z.strictObject({
          check: z.string(),
          text: z.string(),
          summary: z.string().describe('The field text without its example rows.'),
          singular: z.string().optional().describe('The field summary without its count, if the count is 1.'),
          examples: z.array(z.string()).describe('The rows in text, each as JSON.'),
        }),
      )
      .describe(
        'Violated invariants, in the order in which they were found. violations.json in the folder of the scenario lists the messages.',
      ),
    asked: z.array(asked).describe('Keys that the scenario set to a value other than the documented default.'),
    recovery: recovery
      .optional()
      .describe(
        'How long a published client was interrupted, where that was measured: ms from the loss of the master.',
      ),
    commit: z.string().optional().describe('The commit of Switchlab that ran the scenario, if it ran from a checkout.'),
    published: z
      .strictObject({
        release: z
          .string()
          .describe(
            'The Apache release with published results that is nearest to the tested build, or the target of `run`.',
          ),
        run: z.string().optional().describe('The run given with --baseline.'),
        verdict: verdict.nullable().describe('Its result. Null if it has none for this scenario.'),
        change: z
          .enum(publishedChanges)
          .describe(
            'new-failure: it passed there, or failed differently. passed-this-time: it failed there, but not on every run. larger-loss: the same known issues lost over three times as many messages. not-compared: one of the two has no result, the scenario was edited, or the baseline lacks the ending or the size of a loss.',
          ),
      })
      .optional()
      .describe('The comparison with the baseline. Absent if there is none.'),
    runs: z
      .array(scenarioRunSchema)
      .optional()
      .describe(
        'Both runs of a scenario that ran again, alone. A safety violation, a loss or the exit of a server in either run makes it fail. If only the first run failed a liveness check, the scenario is flaky and its verdict inconclusive. The other fields of the scenario describe the run that decided.',
      ),
  })
  .meta({ id: 'scenario' });

export const shardSchema = z.strictObject({ index: z.int().min(1), of: z.int().min(1) });

export const selectionSchema = z.strictObject({
  features: z.array(z.string()),
  tags: z.string().nullable().describe('Cucumber tag expression.'),
});

export const runReportSchema = z
  .strictObject({
    schema: z.literal(reportSchemaVersion).describe('Version of this format. It changes when the structure changes.'),
    run: z.string().describe('Name of the folder in test-results.'),
    outcome: z
      .enum(['passed', 'failed', 'undecided'])
      .optional()
      .describe('The verdict of the run, which the exit codes 0, 1 and 2 stand for.'),
    target: z.string().describe('As given: reference, apache:5.3.3,apache:4.9.7 …'),
    guest: z.string().nullable().describe('Second implementation in mixed groups.'),
    roles: z
      .record(z.string(), z.string())
      .optional()
      .describe(
        'Targets for individual roles, which override target. The key client names the published client that takes part.',
      ),
    titles: z
      .record(z.string(), z.string())
      .optional()
      .describe('Name and version of each target file, by its path in target, guest and roles.'),
    simulated: z.literal(true).optional().describe('The servers ran in the simulator. Absent for real processes.'),
    labDefect: z.string().optional().describe('Defect that was injected into the servers. Absent if there is none.'),
    fixes: z
      .array(z.string())
      .optional()
      .describe('Known issues whose fixes were applied to the servers. Absent if there are none.'),
    patches: z
      .array(z.string())
      .optional()
      .describe('Known issues that source patches removed. Absent if there are none.'),
    series: z.string().optional().describe('The digest of those patches, which identifies the patched build.'),
    buildDigest: z
      .string()
      .optional()
      .describe('Identifies the classes and libraries of the tested distribution. Absent for other targets.'),
    distributionOf: z
      .string()
      .optional()
      .describe('The release of the tested distribution. Absent for a fork or snapshot.'),
    knownFailing: z
      .strictObject({ file: z.string(), lines: z.record(z.string(), z.int()), edition: z.int().optional() })
      .optional()
      .describe('The file of --known-failing, and the line of each issue in it.'),
    buildIssues: z
      .array(z.string())
      .optional()
      .describe('Known issues that the servers were taken to have. Absent if none derives from an Apache release.'),
    statements: z
      .array(
        z.strictObject({
          id: z.string(),
          verdict: z.enum(['holds', 'does not hold', 'not proven', 'not tested']),
          violations: z.strictObject({
            planted: z.int().describe('The observable violations of the statement.'),
            detected: z.int().describe('Those that a scenario which passed in this run is known to detect.'),
          }),
        }),
      )
      .optional()
      .describe('The verdict of each statement that a scenario is about. Absent if there is none.'),
    failOn: z.array(z.enum(gateConditions)).optional().describe('The value of --fail-on.'),
    baseline: z.string().optional().describe('The path of --baseline.'),
    ending: z.enum(endingChoices).optional().describe('The value of --ending.'),
    skipsEndings: z.literal(true).optional().describe('The run had no endings, as with --no-endings.'),
    profile: z.string(),
    seed: z.int().min(1),
    selection: selectionSchema.describe('What the run was asked to test.'),
    shard: shardSchema.nullable().describe('Part of the selection that this run tested; null for all of it.'),
    selected: z
      .array(z.string())
      .optional()
      .describe('The scenarios that must have a result: the id of each, or its file and title.'),
    startedMs: z.number(),
    durationMs: z.number().describe('For merged shards or a resumed run, the sum of the parts.'),
    hardware: z.string().optional().describe('Processors, memory and platform.'),
    versions: z.record(z.string(), z.string()).describe('Versions of the software that ran, by name.'),
    scenarios: z
      .array(scenarioSchema)
      .describe('Sorted by feature file and line. Each row of an outline is a separate scenario.'),
    table: z
      .strictObject({
        title: z.string(),
        summary: z.array(z.string()),
        isHarmless: z.boolean(),
        isIncomplete: z.literal(true).optional().describe('A cell is unknown, or no release was named.'),
        heading: z.array(z.string()),
        rows: z.array(z.array(z.string())).describe("The first cell is the scenario's name."),
        clients: z
          .strictObject({ heading: z.array(z.string()), rows: z.array(z.array(z.string())) })
          .optional()
          .describe('A second table, with a column for each kind of stock client.'),
        remarks: z.array(z.string()).describe('The last column refers to these, counting from 1.'),
        notes: z.array(z.string()),
      })
      .optional()
      .describe('The table of a run with --cluster or --program, as text. failures.json has its values.'),
    left: countSchema
      .optional()
      .describe(
        'For a run that is in progress or was interrupted, the number of unfinished scenarios. They are not listed in scenarios.',
      ),
  })
  .meta({
    title: `report.json of Switchlab, schema ${reportSchemaVersion}`,
    description:
      'One conformance run, or its merged shards. Times are in ms since the epoch, and durations are in ms. A scenario that was not reached because the runner crashed is inconclusive, has no steps and begins at 0.',
  });
