import { readFileSync } from 'node:fs';
import { decodeFrame } from './frame.ts';
import { FrameSplitter } from './frame-splitter.ts';
import type { RemotingCommand } from './types.ts';

/**
 * An entry of a golden file in `golden/`: expected bytes that Apache RocketMQ generated, or that were recorded from it.
 * For tests only.
 */
export interface GoldenEntry {
  readonly name: string;
  readonly version: '4.9.7' | '5.3.3';
  readonly description: string;
  readonly decoded: Readonly<Record<string, unknown>> | null;
  readonly decodedByReceiver?: Readonly<Record<string, unknown>>;
  readonly hex: string;
  readonly responseHex?: string;
}

/** Reads a golden file. `path` is relative to `golden/`. */
export function readGolden(path: string): GoldenEntry[] {
  return JSON.parse(readFileSync(new URL(`../../golden/${path}`, import.meta.url), 'utf8')) as GoldenEntry[];
}

/** Whether `bytes` is exactly one frame, as opposed to a bare body. */
export function isFrame(bytes: Buffer): boolean {
  return bytes.length >= 8 && bytes.readInt32BE(0) === bytes.length - 4 && bytes[4]! <= 1;
}

export function decodeSingleFrame(bytes: Buffer): RemotingCommand {
  const frames = new FrameSplitter();
  frames.push(bytes);
  if (!frames.next() || frames.pending) throw new Error('not exactly one frame');
  return decodeFrame(frames);
}

/** Builds a frame without a body around `header`, which need not be valid JSON. */
export function jsonFrame(header: string): Buffer {
  const bytes = Buffer.from(header);
  const frame = Buffer.concat([Buffer.alloc(8), bytes]);
  frame.writeInt32BE(4 + bytes.length, 0);
  frame.writeInt32BE(bytes.length, 4);
  return frame;
}
