import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import type { Duplex } from 'node:stream';
import type { ControlPlane } from './control-plane.fixture.ts';
import { serveExec } from './exec-streams.fixture.ts';
import { namespaceOf, type Pod } from './objects.fixture.ts';
import { nodeName, PodWorker, type PodSurroundings } from './pod-worker.fixture.ts';

/** The kubelet and scheduler of the only node. It runs every pod, and serves `kubectl exec` and `kubectl logs`. */
export class Kubelet implements AsyncDisposable {
  readonly #around: PodSurroundings;
  readonly #server: Server;
  readonly #sockets = new Set<Duplex>();
  /** Keyed by the pod's uid. */
  readonly #workers = new Map<string, PodWorker>();
  readonly #tasks: Promise<void>[] = [];
  readonly #ending = new AbortController();
  #failure: Error | null = null;

  constructor(around: Omit<PodSurroundings, 'signal'>) {
    this.#around = { ...around, signal: this.#ending.signal };
    this.#server = createServer(around.plane.tls, ({ url }, response) => response.end(this.#workerAt(url!)?.log));
    this.#server.on('upgrade', ({ url }, socket) => serveExec(socket, () => this.#exec(url!)));
    this.#server.on('secureConnection', (socket: Duplex) => {
      // The API server resets a connection when its client has exited.
      this.#sockets.add(socket.on('error', () => socket.destroy()));
    });
  }

  /** The first thing that went wrong in a pod. The kubelet does nothing after that. */
  get failure(): Error | null {
    return this.#failure;
  }

  /** Aborted by a failure or by disposal. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  async start(port: number): Promise<void> {
    const { plane } = this.#around;
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
    const status = {
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: port } },
    };
    await plane.send('POST', '/api/v1/nodes', { metadata: { name: nodeName }, status });
    this.#spawn(this.#watch(plane));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ending.abort();
    await Promise.all(this.#tasks);
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
  }

  async #watch(plane: ControlPlane): Promise<void> {
    for await (const pod of plane.watch<Pod>('/api/v1/pods', this.signal)) {
      const known = this.#workers.get(pod.metadata.uid!);
      if (known !== undefined) known.pod = pod;
      else {
        const worker = new PodWorker(pod, this.#around);
        this.#workers.set(pod.metadata.uid!, worker);
        this.#spawn(worker.run());
      }
    }
    throw new Error('The API server has ended the watch of the pods.');
  }

  #spawn(task: Promise<void>): void {
    const fail = (thrown: Error) => {
      if (!this.signal.aborted) this.#failure = thrown;
      this.#ending.abort(thrown);
    };
    this.#tasks.push(task.catch(fail));
  }

  #exec(url: string): string {
    return this.#workerAt(url)!.exec(new URLSearchParams(url.split('?')[1]).getAll('command'));
  }

  /** @param url `/VERB/NAMESPACE/POD/CONTAINER`. The API server has checked the three names. */
  #workerAt(url: string): PodWorker | undefined {
    const [, , namespace, name] = url.split('/');
    return [...this.#workers.values()].findLast(
      ({ pod }) => namespaceOf(pod) === namespace && pod.metadata.name === name,
    );
  }
}
