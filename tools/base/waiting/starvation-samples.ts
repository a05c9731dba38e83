/** What the lab saw of its machine from one moment to the next, in ms since the epoch. Null: this system does not tell. */
export interface Sample {
  readonly fromMs: number;
  readonly atMs: number;
  /** How late a timer of the lab was, less what its own thread computed meanwhile. */
  readonly lateMs: number;
  /** Threads that ran or waited for a processor, for each processor. */
  readonly crowd: number | null;
  /** Share of the time since the last sample in which somebody waited for a processor. */
  readonly cpuStalled: number | null;
  /** The same for a disk. */
  readonly ioStalled: number | null;
  /** How much longer than usual the slowest process since the last sample took to get its pid. */
  readonly startDelayMs: number;
}

/** Of a machine that was too busy for the lab to judge by time. */
export interface Starved {
  /** The longest that something of the lab was kept waiting. */
  readonly delayMs: number;
  /** A sentence for people, without its full stop: `the machine was busy: …`. */
  readonly text: string;
}

export const stretchMax = 10;
/** Samples that make one judgement: a single one says little about a machine that changes by the second. */
export const windowSize = 12;
/** Of a span that is shorter. */
const windowLeast = 4;
/** A timer that is late by this much on average makes everything take twice as long. */
const lateOnceMs = 25;
/** Deadlines leave room for that many threads on each processor: a group under test has several busy ones of its own. */
const crowdAllowed = 4;
/** From here on a span counts as starved. Four busy loops on two processors stay below. */
const starvedStretch = 1.5;
/** Half of the second after which the shortest profile takes a silent broker for dead. */
const starvedDelayMs = 500;

/**
 * How much longer than on a quiet machine things take, 1 to `stretchMax`. `cpuStalled` alone cannot tell: it is whole from the
 * first thread that has to wait, however many follow. So it only weighs the crowd, which a container may see of other machines.
 */
export function stretchOf(samples: readonly Sample[]): number {
  if (samples.length === 0) return 1;
  const late = 1 + mean(samples, ({ lateMs }) => lateMs) / lateOnceMs;
  const crowd = mean(samples, ({ crowd, cpuStalled }) => (crowd ?? 0) * (cpuStalled ?? 1)) / crowdAllowed;
  const disk = 1 / Math.max(1 / stretchMax, 1 - mean(samples, ({ ioStalled }) => ioStalled ?? 0));
  return Math.min(stretchMax, Math.max(1, late, crowd, disk));
}

/** Samples of a span, each with no more delay than it has time in common with that. */
export function samplesIn(samples: readonly Sample[], fromMs: number, toMs: number): Sample[] {
  return samples.flatMap((sample) => {
    const commonMs = Math.min(sample.atMs, toMs) - Math.max(sample.fromMs, fromMs);
    const { lateMs, startDelayMs } = sample;
    if (commonMs <= 0) return [];
    return { ...sample, lateMs: Math.min(lateMs, commonMs), startDelayMs: Math.min(startDelayMs, commonMs) };
  });
}

/** Null: no starvation worth the name. */
export function starvedIn(samples: readonly Sample[]): Starved | null {
  const most = (of: (sample: Sample) => number) => samples.reduce((max, sample) => Math.max(max, of(sample)), 0);
  const lateMs = most(({ lateMs }) => lateMs);
  const startDelayMs = most(({ startDelayMs }) => startDelayMs);
  const delayMs = Math.round(Math.max(lateMs, startDelayMs));
  const size = Math.max(windowLeast, Math.min(windowSize, samples.length));
  const windows = samples.map((_, i) => samples.slice(i, i + size)).filter(({ length }) => length === size);
  const isSlow = windows.some((window) => stretchOf(window) >= starvedStretch);
  if (delayMs < starvedDelayMs && !isSlow) return null;
  const cpu = mean(samples, ({ cpuStalled }) => cpuStalled ?? 0);
  const io = mean(samples, ({ ioStalled }) => ioStalled ?? 0);
  const parts = [
    `Switchlab's timers were up to ${seconds(lateMs)} late`,
    ...(startDelayMs > lateMs / 2 ? [`a process started ${seconds(startDelayMs)} later than usual`] : []),
    ...(cpu > 0 ? [`processes waited for a processor ${percent(cpu)} of the time`] : []),
    ...(io >= 0.1 ? [`for a disk ${percent(io)}`] : []),
  ];
  return { delayMs, text: `the machine was busy: ${parts.join(', ')}` };
}

function mean(samples: readonly Sample[], of: (sample: Sample) => number): number {
  return samples.reduce((sum, sample) => sum + of(sample), 0) / Math.max(1, samples.length);
}

const seconds = (ms: number) => `${(ms / 1000).toFixed(ms < 100 ? 2 : 1)} s`;
const percent = (share: number) => `${Math.round(Math.min(1, share) * 100)} %`;
