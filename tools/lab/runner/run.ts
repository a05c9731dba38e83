import type { ClusterOptions } from '../cluster/cluster-setup.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { HistoryRecorder } from '../run/history-recorder.ts';

/** The clients of a run, with whatever else its script acts on. Disposal stops them. */
export interface RunSubject extends AsyncDisposable {
  readonly history: HistoryRecorder;
}

/** Everything about a run except its script. */
export interface RunSetup<Subject extends RunSubject> extends Pick<ClusterOptions, 'profile' | 'heldBack'> {
  /** A prepared cluster. The run starts it, and disposes of it. */
  readonly cluster: Cluster;
  workload(): Promise<Subject> | Subject;
  /** The checks that need a script that has passed. Throws for a violation. */
  audit(subject: Subject): Promise<void>;
  /** The checks that apply however the script has ended. Throws for a loss, or another violation of safety. */
  auditSafety?(subject: Subject): Promise<void>;
  /** Replaces the error of a failed start, while the servers that did start can still be asked. */
  explainFailedStart?(thrown: unknown): Promise<unknown>;
}

/**
 * Starts a cluster and its workload, plays a script, and audits the result. Every check adds to the returned history.
 * @param script resolves to whether the cluster is in a state that can be audited
 */
export async function run<Subject extends RunSubject>(
  setup: RunSetup<Subject>,
  script: (subject: Subject) => Promise<boolean>,
): Promise<HistoryRecorder> {
  await using started = await Run.start(setup);
  try {
    if (await script(started.subject)) await started.audit();
  } finally {
    await started.auditSafety();
  }
  return started.subject.history;
}

/** The stages of `run`. Cucumber plays a scenario's steps itself, so its hooks call the stages one by one. */
export class Run<Subject extends RunSubject> implements AsyncDisposable {
  readonly subject: Subject;
  readonly #setup: RunSetup<Subject>;
  readonly #resources: AsyncDisposableStack;

  private constructor(setup: RunSetup<Subject>, subject: Subject, resources: AsyncDisposableStack) {
    this.#setup = setup;
    this.subject = subject;
    this.#resources = resources;
  }

  static async start<Subject extends RunSubject>(setup: RunSetup<Subject>): Promise<Run<Subject>> {
    await using resources = new AsyncDisposableStack();
    const cluster = resources.use(setup.cluster);
    try {
      await cluster.startAll(setup);
      const subject = resources.use(await setup.workload());
      return new Run(setup, subject, resources.move());
    } catch (thrown) {
      throw (await setup.explainFailedStart?.(thrown)) ?? thrown;
    }
  }

  get cluster(): Cluster {
    return this.#setup.cluster;
  }

  async audit(): Promise<void> {
    await this.#setup.audit(this.subject);
  }

  async auditSafety(): Promise<void> {
    await this.#setup.auditSafety?.(this.subject);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }
}
