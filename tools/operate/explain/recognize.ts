// What `explain` recognizes in each line, for a page that shows whole logs. It draws no conclusion about causes.
import { filledIn } from './diagnosis/advice.ts';
import { Matcher } from './diagnosis/matcher.ts';
import { issueOf, type LogLineSignature, marks, signaturesOf } from './diagnosis/signatures.ts';
import { findTraces, type FoundTrace } from './diagnosis/traces.ts';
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
  readonly traces: readonly FoundTrace[];
}

/**
 * @param logs the text of each file, by its name
 * @param version the release whose known issues to look for; null for all releases
 */
export function recognizeLines(logs: ReadonlyMap<string, string>, version: string | null): RecognizedLines {
  const matcher = new Matcher([...signaturesOf(version), ...marks()]);
  const evidence = new LogEvidence();
  const symptoms: RecognizedSymptom[] = [];
  evidence.onMatch = ({ file, line, signature, values }) => {
    // Such a line means nothing by itself.
    if (signature.onlyAfterLoss === true) return;
    symptoms.push({ file, line, signature, text: filledIn(signature.cause ?? issueOf(signature)!.title, values) });
  };
  const modified = new Date();
  for (const [name, text] of logs) {
    const reader = new LogReader({ name, top: '', modified }, matcher, evidence);
    reader.take(text);
    reader.end();
  }
  return { events: evidence.facts, symptoms, traces: findTraces(evidence, timelineOf(evidence), version) };
}
