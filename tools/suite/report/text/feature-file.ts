import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';

/** A feature file as the user would type it. Cucumber's `uri` is relative to Switchlab's folder, also for a file outside it. */
export function featureFileText(uri: string): string {
  return uri.startsWith('../') ? displayPath(path.resolve(projectRoot, uri)) : uri;
}
