// Annotates each log line with what `explain` recognizes in it, for a page that shows whole logs. No conclusions about
// causes are drawn.
import { fillPlaceholders } from './diagnosis/advice.ts';
import { FragmentMatcher } from './diagnosis/matcher.ts';
import { issueOf, type LogLineSignature, marks, signaturesForRelease } from './diagnosis/signatures.ts';
import { findLossTraces, type FoundLossTrace } from './diagnosis/traces.ts';
import { type LogEvent, LogEvidence } from './input/evidence.ts';
import { LogReader } from './input/read-log.ts';
import { timelineOf } from './timeline/timeline.ts';

export interface RecognizedSymptom {
  readonly file: string;
  readonly line: number;
  readonly signature: LogLineSignature;
  /** What the line means. */
  readonly text: string;
}

export interface RecognizedLines {
  readonly events: readonly LogEvent[];
  readonly symptoms: readonly RecognizedSymptom[];
  readonly traces: readonly FoundLossTrace[];
}

/**
 * Finds the timeline events, symptoms and loss traces in the given logs.
 * @param logs the text of each file, by its name
 * @param version the release whose known issues to look for; null for all releases
 */
export function recognizeLines(logs: ReadonlyMap<string, string>, version: string | null): RecognizedLines {
  const matcher = new FragmentMatcher([...signaturesForRelease(version), ...marks()]);
  const evidence = new LogEvidence();
  const symptoms: RecognizedSymptom[] = [];
  evidence.onMatch = ({ file, line, signature, values }) => {
    // Skip signatures that count only after a message loss, because their lines mean nothing by themselves.
    if (signature.onlyAfterLoss === true) return;
    symptoms.push({
      file,
      line,
      signature,
      text: fillPlaceholders(signature.cause ?? issueOf(signature)!.title, values),
    });
  };
  const modified = new Date();
  for (const [name, text] of logs) {
    const reader = new LogReader({ name, top: '', modified }, matcher, evidence);
    reader.take(text);
    reader.end();
  }
  return { events: evidence.facts, symptoms, traces: findLossTraces(evidence, timelineOf(evidence), version) };
}
