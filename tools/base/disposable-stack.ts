/** A polyfill for Node 22. Node has `AsyncDisposableStack` from version 24 on. */
class OwnAsyncDisposableStack implements globalThis.AsyncDisposableStack {
  readonly [Symbol.toStringTag] = 'AsyncDisposableStack';
  #disposals: (() => unknown)[] = [];
  #disposed = false;

  get disposed(): boolean {
    return this.#disposed;
  }

  use<T extends AsyncDisposable | Disposable | null | undefined>(value: T): T {
    if (value) {
      const dispose = disposalOf(value);
      this.defer(() => dispose.call(value));
    }
    return value;
  }

  adopt<T>(value: T, onDisposeAsync: (value: T) => PromiseLike<void> | void): T {
    this.defer(() => onDisposeAsync(value));
    return value;
  }

  defer(onDisposeAsync: () => unknown): void {
    if (this.#disposed) throw new ReferenceError('The stack is already disposed.');
    this.#disposals.push(onDisposeAsync);
  }

  move(): AsyncDisposableStack {
    const moved = new OwnAsyncDisposableStack();
    moved.#disposals = this.#disposals;
    this.#disposals = [];
    this.#disposed = true;
    return moved;
  }

  /** Disposes of everything in reverse order, then throws the first error. */
  async disposeAsync(): Promise<void> {
    this.#disposed = true;
    const errors: unknown[] = [];
    for (let dispose = this.#disposals.pop(); dispose !== undefined; dispose = this.#disposals.pop()) {
      try {
        await dispose();
      } catch (thrown) {
        errors.push(thrown);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.disposeAsync();
  }
}

function disposalOf(value: AsyncDisposable | Disposable): () => unknown {
  const dispose = Symbol.asyncDispose in value ? value[Symbol.asyncDispose] : value[Symbol.dispose];
  if (typeof dispose !== 'function') throw new TypeError('Only what can be disposed can be used.');
  return dispose;
}

export type AsyncDisposableStack = globalThis.AsyncDisposableStack;
export const AsyncDisposableStack: new () => globalThis.AsyncDisposableStack =
  globalThis.AsyncDisposableStack ?? OwnAsyncDisposableStack;

/** Exported so that tests can cover the polyfill on a Node that has the built-in class. */
export const AsyncDisposableStackPolyfill: typeof AsyncDisposableStack = OwnAsyncDisposableStack;
