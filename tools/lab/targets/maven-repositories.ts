interface Repository {
  readonly id: string;
  readonly url: string;
}

/**
 * Parses the release repositories from the output of `mvn dependency:list-repositories`. Plugin 2.8 prints a block for
 * each repository, and 3.8.1 prints a line.
 */
export function parseMavenRepositories(text: string): Repository[] {
  const older = /^(?:\[INFO\])?\s*id: (\S+)\s+url: (\S+)(?:\n.*){2}\n\s*releases: \[enabled => true/gm;
  const newer = /^\s*\* (?:.* mirrored by )?(\S+) \((\S+), [^)]*\breleases\b/gm;
  return [older, newer].flatMap((form) => [...text.matchAll(form)].map(([, id, url]) => ({ id: id!, url: url! })));
}
