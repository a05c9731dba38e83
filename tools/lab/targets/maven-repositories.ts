interface Repository {
  readonly id: string;
  readonly url: string;
}

/** `dependency:list-repositories` prints a block for each repository in plugin 2.8, and a line in 3.8.1. */
export function repositoriesIn(text: string): Repository[] {
  const older = /^(?:\[INFO\])?\s*id: (\S+)\s+url: (\S+)(?:\n.*){2}\n\s*releases: \[enabled => true/gm;
  const newer = /^\s*\* (?:.* mirrored by )?(\S+) \((\S+), [^)]*\breleases\b/gm;
  return [older, newer].flatMap((form) => [...text.matchAll(form)].map(([, id, url]) => ({ id: id!, url: url! })));
}
