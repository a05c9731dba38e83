import path from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import type { JobVerdict } from './part.ts';

/** A line of the reporter's output: a test that was skipped or did not pass. */
export type TestRecord = { readonly skipped: string } | { readonly file: string | null; readonly verdict: JobVerdict };

/** The verdicts for errors that say nothing about the code under test, keyed by the error's name. */
const verdicts: Readonly<Record<string, JobVerdict>> = { Inconclusive: 'inconclusive', SetupError: 'not set up' };

/** A reporter for `node --test` that writes one `TestRecord` per line. */
export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const event of events) {
    const record = recordOf(event);
    if (record !== null) yield `${JSON.stringify(record)}\n`;
  }
}

function recordOf({ type, data }: TestEvent): TestRecord | null {
  if (type === 'test:pass' && data.skip)
    return { skipped: data.skip === true ? `no reason given: ${data.name}` : data.skip };
  if (type !== 'test:fail') return null;
  const { cause, failureType } = data.details.error as Error & { failureType?: string };
  // Skip a parent test's failure, because the failed subtest has its own record.
  if (failureType === 'subtestsFailed') return null;
  const file = data.file === undefined ? null : path.relative(process.cwd(), data.file);
  return { file, verdict: verdicts[(cause as Error | undefined)?.name ?? ''] ?? 'failed' };
}
