/**
 * Like `Promise.all`, but rejects only when every task has ended, with the error of the first in the list that failed.
 * No task then runs on while its caller disposes of what it uses.
 */
export async function allEnded<T>(tasks: readonly (T | Promise<T>)[]): Promise<T[]> {
  const results = await Promise.allSettled(tasks);
  return results.map((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}
