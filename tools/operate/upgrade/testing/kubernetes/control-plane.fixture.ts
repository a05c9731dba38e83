// A real Kubernetes control plane on loopback: etcd, the API server, and the controllers of workloads and claims.

import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { execa } from 'execa';
import { secretFileOptions } from '../../../../lab/access/home-files.ts';
import { createProcess } from '../../../../lab/machine/processes.ts';
import type { UsersFiles } from '../stand-ins/stand-in.fixture.ts';

export const controlPlaneTools = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl'] as const;

const controllers = 'statefulset,deployment,replicaset,garbagecollector,pvc-protection';
const readyMs = 60_000;
/**
 * The timeout for one `kubectl` command. The runbook's own timeouts are meant for real pods, and would outlast the
 * test.
 */
const commandMs = 120_000;

type Surroundings = Pick<UsersFiles, 'scratch' | 'ports' | 'note'>;

export class ControlPlane implements AsyncDisposable {
  readonly #around: Surroundings;
  readonly #folder: string;
  readonly #token = randomUUID();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #resources = new AsyncDisposableStack();
  #url = '';

  private constructor(around: Surroundings) {
    this.#around = around;
    this.#folder = path.join(around.scratch, 'control-plane');
  }

  static async start(around: Surroundings): Promise<ControlPlane> {
    await using starting = new AsyncDisposableStack();
    const plane = starting.use(new ControlPlane(around));
    await plane.#start();
    starting.move();
    return plane;
  }

  /** The certificate for 127.0.0.1 that the API server has generated, and its key. */
  get tls(): { readonly cert: Buffer; readonly key: Buffer } {
    return { cert: readFileSync(this.#file('apiserver.crt')), key: readFileSync(this.#file('apiserver.key')) };
  }

  /** Resolves with the output. Throws the output if `kubectl` fails. */
  async kubectl(args: readonly string[], cwd: string, cancelSignal: AbortSignal): Promise<string> {
    return await this.run('kubectl', args, cwd, cancelSignal);
  }

  /** Runs a program in whose environment kubectl reaches this control plane. */
  async run(program: string, args: readonly string[], cwd: string, cancelSignal: AbortSignal): Promise<string> {
    // No other variable is passed on, so that kubectl cannot find the developer's clusters or preferences.
    const env = { PATH: process.env.PATH, HOME: this.#folder, KUBECONFIG: this.#file('kubeconfig') };
    const limits = { timeout: commandMs, cancelSignal, reject: false };
    const run = await execa(program, args, { cwd, env, extendEnv: false, stdin: 'ignore', all: true, ...limits });
    cancelSignal.throwIfAborted();
    if (run.failed) throw new Error(run.all.trim() || run.shortMessage);
    return run.all;
  }

  async list<T>(resource: string): Promise<T[]> {
    return (JSON.parse(await this.send('GET', resource)) as { items: T[] }).items;
  }

  /** Resolves with the body of the response. Throws unless the request succeeds. */
  async send(method: 'GET' | 'POST' | 'PATCH' | 'DELETE', resource: string, body?: object): Promise<string> {
    return await text(await this.#open(method, resource, body));
  }

  /** Yields every existing object of a resource, and then every change. */
  async *watch<T>(resource: string, signal: AbortSignal): AsyncGenerator<T> {
    // Without a version, the watch fails unless the resource changes within 3 s: etcd 3.4.16 cannot tell the API server
    // that its cache is current.
    const input = await this.#open('GET', `${resource}?watch=true&resourceVersion=0`);
    for await (const line of createInterface({ input, signal })) {
      const { type, object } = JSON.parse(line) as { type: string; object: T };
      if (type === 'ERROR') throw new Error(`The watch of ${resource} has failed: ${line}`);
      yield object;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
    await this.#resources.disposeAsync();
  }

  async #open(method: string, resource: string, body?: object): Promise<IncomingMessage> {
    const payload = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.#token}`,
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
      'content-length': Buffer.byteLength(payload),
    };
    const sent = request(this.#url + resource, { method, headers, agent: this.#agent, ca: this.tls.cert });
    const [response] = (await once(sent.end(payload), 'response')) as [IncomingMessage];
    if (response.statusCode! >= 300) throw new Error(`${method} ${resource}: ${await text(response)}`);
    return response;
  }

  async #start(): Promise<void> {
    const { ports } = this.#around;
    const clientPort = await ports.reserve();
    const peerPort = await ports.reserve();
    const port = await ports.reserve();
    const etcd = `http://127.0.0.1:${clientPort}`;
    const peer = `http://127.0.0.1:${peerPort}`;
    this.#url = `https://127.0.0.1:${port}`;
    this.#writeCredentials();
    await this.#run('etcd', {
      'data-dir': this.#file('etcd'),
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
      'unsafe-no-fsync': true,
    });
    const apiServer = {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': port,
      'cert-dir': this.#folder,
      'token-auth-file': this.#file('tokens.csv'),
      'service-account-key-file': this.#file('accounts.key'),
      'service-account-signing-key-file': this.#file('accounts.key'),
      'service-account-issuer': this.#url,
      // Reserved for documentation (RFC 5737). Nothing connects to these addresses.
      'service-cluster-ip-range': '192.0.2.0/24',
      // No controller creates the service accounts that this plugin requires.
      'disable-admission-plugins': 'ServiceAccount',
      // An endpoint cannot have a loopback address.
      'endpoint-reconciler-type': 'none',
    };
    await this.#run('kube-apiserver', apiServer, async () => (await this.send('GET', '/readyz')) === 'ok');
    const manager = { kubeconfig: this.#file('kubeconfig'), 'secure-port': 0, 'leader-elect': false, controllers };
    await this.#run('kube-controller-manager', manager);
  }

  async #run(name: string, flags: object, isReady = async () => true): Promise<void> {
    const { scratch, note } = this.#around;
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    const logFile = path.join(scratch, 'logs', `${name}.log`);
    const spec = { name, command: name, args, env: {}, workingFolder: this.#folder, logFile, isReady, note };
    const started = this.#resources.use(createProcess(spec));
    await started.start();
    await started.waitReady(readyMs);
  }

  #writeCredentials(): void {
    mkdirSync(this.#folder, { recursive: true });
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const kubeconfig = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'test', cluster: { server: this.#url, 'certificate-authority': 'apiserver.crt' } }],
      users: [{ name: 'test', user: { token: this.#token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    writeFileSync(this.#file('accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }), secretFileOptions);
    writeFileSync(this.#file('tokens.csv'), `${this.#token},test,1,system:masters\n`, secretFileOptions);
    writeFileSync(this.#file('kubeconfig'), JSON.stringify(kubeconfig), secretFileOptions);
  }

  #file(name: string): string {
    return path.join(this.#folder, name);
  }
}
