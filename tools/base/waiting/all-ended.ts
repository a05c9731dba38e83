/**
 * Like `Promise.all`, but waits for every task to end before it rejects, with the error of the first failed task in the
 * list. This ensures that no task is still running when the caller disposes of the task's resources.
 */
export async function awaitAllThenThrow<T>(tasks: readonly (T | Promise<T>)[]): Promise<T[]> {
  const results = await Promise.allSettled(tasks);
  return results.map((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}
