/** One measurement of machine load. Times are Unix time in ms. A field is null if the system does not report it. */
export interface LoadSample {
  readonly fromMs: number;
  readonly atMs: number;
  /** How late the sampling timer fired, minus the CPU time that its own thread used meanwhile. */
  readonly lateMs: number;
  /** The number of runnable threads per CPU. */
  readonly crowd: number | null;
  /** The fraction of time since the last sample in which some thread waited for a CPU. */
  readonly cpuStalled: number | null;
  /** The fraction of time since the last sample in which some thread waited for I/O. */
  readonly ioStalled: number | null;
  /** How much longer than usual the slowest process spawn since the last sample took. */
  readonly startDelayMs: number;
}

/** Describes a period in which the machine was too busy for timings to be reliable. */
export interface StarvationReport {
  /** The longest delay of a timer or a process spawn. */
  readonly delayMs: number;
  /** A sentence without a full stop: `the machine was busy: …`. */
  readonly text: string;
}

export const slowdownFactorMax = 10;
/** The number of samples that are averaged, because load changes from second to second. */
export const averagedSampleCount = 12;
/** The minimum number of samples to average when a time range has fewer than `averagedSampleCount`. */
const averagedSampleCountMin = 4;
/** If timers are this late on average, everything is assumed to take twice as long. */
const doublingLatenessMs = 25;
/**
 * Deadlines are not extended up to this many runnable threads per CPU, because the broker group under test itself has
 * several busy threads.
 */
const crowdAllowed = 4;
/**
 * A period counts as starved if load slows things down by at least this factor. Four busy loops on two CPUs stay below
 * it.
 */
const starvedStretch = 1.5;
/** A single delay this long counts as starvation. It is half the broker heartbeat timeout of the fastest profile. */
const starvedDelayMs = 500;

/**
 * Returns the factor by which load slows things down, from 1 to `slowdownFactorMax`. The CPU term is `crowd` weighted
 * by `cpuStalled`, because neither is reliable alone: `cpuStalled` saturates as soon as one thread waits, and in a
 * container `crowd` can include the host's other threads.
 */
export function slowdownFactor(samples: readonly LoadSample[]): number {
  if (samples.length === 0) return 1;
  const late = 1 + mean(samples, ({ lateMs }) => lateMs) / doublingLatenessMs;
  const crowd = mean(samples, ({ crowd, cpuStalled }) => (crowd ?? 0) * (cpuStalled ?? 1)) / crowdAllowed;
  const disk = 1 / Math.max(1 / slowdownFactorMax, 1 - mean(samples, ({ ioStalled }) => ioStalled ?? 0));
  return Math.min(slowdownFactorMax, Math.max(1, late, crowd, disk));
}

/** The samples that overlap a time range, with their delays capped at the overlap. */
export function samplesInTimeRange(samples: readonly LoadSample[], fromMs: number, toMs: number): LoadSample[] {
  return samples.flatMap((sample) => {
    const commonMs = Math.min(sample.atMs, toMs) - Math.max(sample.fromMs, fromMs);
    const { lateMs, startDelayMs } = sample;
    if (commonMs <= 0) return [];
    return { ...sample, lateMs: Math.min(lateMs, commonMs), startDelayMs: Math.min(startDelayMs, commonMs) };
  });
}

export function detectStarvation(samples: readonly LoadSample[]): StarvationReport | null {
  const most = (of: (sample: LoadSample) => number) => samples.reduce((max, sample) => Math.max(max, of(sample)), 0);
  const lateMs = most(({ lateMs }) => lateMs);
  const startDelayMs = most(({ startDelayMs }) => startDelayMs);
  const delayMs = Math.round(Math.max(lateMs, startDelayMs));
  const size = Math.max(averagedSampleCountMin, Math.min(averagedSampleCount, samples.length));
  const windows = samples.map((_, i) => samples.slice(i, i + size)).filter(({ length }) => length === size);
  const isSlow = windows.some((window) => slowdownFactor(window) >= starvedStretch);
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

function mean(samples: readonly LoadSample[], of: (sample: LoadSample) => number): number {
  return samples.reduce((sum, sample) => sum + of(sample), 0) / Math.max(1, samples.length);
}

const seconds = (ms: number) => `${(ms / 1000).toFixed(ms < 100 ? 2 : 1)} s`;
const percent = (share: number) => `${Math.round(Math.min(1, share) * 100)} %`;
