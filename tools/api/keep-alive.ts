/**
 * Keeps the process running until `work` settles. This package unrefs its sockets and channels, so that a forgotten one
 * does not block exit.
 */
export async function keepProcessAlive<T>(work: Promise<T>): Promise<T> {
  const holding = setInterval(() => undefined, 60_000);
  try {
    return await work;
  } finally {
    clearInterval(holding);
  }
}
