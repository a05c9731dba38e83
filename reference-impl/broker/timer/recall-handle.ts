// A recall handle is this text, encoded as padded URL-safe Base64:
//   v1 <topic> <brokerName> <TIMER_OUT_MS + 1> <UNIQ_KEY>

/** Identifies a timer message for recall. Returned in the send response. */
export interface RecallHandle {
  readonly topic: string;
  readonly brokerName: string;
  /** The timestamp in the handle, as text. It has not been checked to be a number. */
  readonly timestamp: string;
  readonly uniqKey: string;
}

export function formatRecallHandle(topic: string, brokerName: string, timestampMs: number, uniqKey: string): string {
  const bytes = Buffer.from(`v1 ${topic} ${brokerName} ${timestampMs} ${uniqKey}`);
  return bytes.toString('base64').replaceAll('+', '-').replaceAll('/', '_');
}

export function parseRecallHandle(text: string): RecallHandle | null {
  if (!/^[\w-]*=*$/.test(text)) return null;
  const [version, topic, brokerName, timestamp, uniqKey] = Buffer.from(text, 'base64url').toString().split(' ');
  if (version !== 'v1' || topic === undefined || brokerName === undefined || timestamp === undefined || !uniqKey) {
    return null;
  }
  return { topic, brokerName, timestamp, uniqKey };
}
