import { parseToxicUpdate, parseProxies, parseProxy, parseToxic, type ProxyFields } from './bodies.ts';
import { LinkApiError, apiErrors } from './refusal.ts';
import { type Toxic, ToxicProxy } from './toxic-proxy.ts';

const newProxy: ProxyFields = { name: '', listen: '', upstream: '', enabled: true };

export function proxyJson({ name, listen, upstream, enabled, toxics }: ToxicProxy) {
  return { name, listen, upstream, enabled, toxics };
}

/** The proxies of one server and the API operations on them. Bodies are JSON text. Methods throw `LinkApiError`. */
export class ProxyRegistry {
  readonly #byName = new Map<string, ToxicProxy>();

  get all(): readonly ToxicProxy[] {
    return [...this.#byName.values()];
  }

  named(name: string): ToxicProxy {
    const proxy = this.#byName.get(name);
    if (proxy === undefined) throw apiErrors.noProxy();
    return proxy;
  }

  async create(body: string): Promise<ToxicProxy> {
    const fields = parseProxy(body, newProxy);
    assertWhole(fields);
    if (this.#byName.has(fields.name)) throw apiErrors.proxyExists();
    return await this.#put(fields);
  }

  /** Creates all listed proxies. An existing proxy with different addresses is replaced. */
  async populate(body: string): Promise<ToxicProxy[]> {
    const all = parseProxies(body, newProxy);
    for (const fields of all) assertWhole(fields);
    const proxies: ToxicProxy[] = [];
    for (const fields of all) {
      const there = this.#byName.get(fields.name);
      const isSame = there?.listen === fields.listen && there.upstream === fields.upstream;
      if (!isSame) there?.stop();
      proxies.push(isSame ? there : await this.#put(fields));
    }
    return proxies;
  }

  async #put({ name, listen, upstream, enabled }: ProxyFields): Promise<ToxicProxy> {
    const proxy = new ToxicProxy(name, listen, upstream);
    if (enabled) await start(proxy);
    this.#byName.set(name, proxy);
    return proxy;
  }

  /** Changes a proxy's addresses, or enables or disables it. Changing an address closes the proxy's connections. */
  async update(name: string, body: string): Promise<ToxicProxy> {
    const proxy = this.named(name);
    const { listen, upstream, enabled } = parseProxy(body, proxy);
    if (listen !== proxy.listen || upstream !== proxy.upstream) {
      proxy.stop();
      proxy.listen = listen;
      proxy.upstream = upstream;
    }
    if (enabled && !proxy.enabled) await start(proxy);
    if (!enabled) proxy.stop();
    return proxy;
  }

  remove(name: string): void {
    this.named(name).stop();
    this.#byName.delete(name);
  }

  async reset(): Promise<void> {
    for (const proxy of this.all) {
      if (!proxy.enabled) await start(proxy);
      for (const toxic of proxy.toxics) proxy.remove(toxic);
    }
  }

  toxic(name: string, toxicName: string): Toxic {
    const toxic = this.named(name).toxics.find((toxic) => toxic.name === toxicName);
    if (toxic === undefined) throw apiErrors.noToxic();
    return toxic;
  }

  addToxic(name: string, body: string): Toxic {
    const proxy = this.named(name);
    const toxic = parseToxic(body);
    if (proxy.toxics.some((existing) => existing.name === toxic.name)) throw apiErrors.toxicExists();
    proxy.add(toxic);
    return toxic;
  }

  changeToxic(name: string, toxicName: string, body: string): Toxic {
    const toxic = this.toxic(name, toxicName);
    Object.assign(toxic, parseToxicUpdate(body, toxic));
    this.named(name).renew(toxic);
    return toxic;
  }

  removeToxic(name: string, toxicName: string): void {
    this.named(name).remove(this.toxic(name, toxicName));
  }
}

function assertWhole({ name, upstream }: ProxyFields): void {
  if (name === '') throw apiErrors.missing('name');
  if (upstream === '') throw apiErrors.missing('upstream');
}

async function start(proxy: ToxicProxy): Promise<void> {
  try {
    await proxy.start();
  } catch (thrown) {
    const { code, message } = thrown as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'bind: address already in use' : message;
    throw new LinkApiError(500, `listen tcp ${proxy.listen}: ${why}`);
  }
}
