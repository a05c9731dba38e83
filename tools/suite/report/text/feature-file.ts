import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';

/**
 * The path of a feature file as the user would type it. Cucumber's `uri` is relative to Switchlab's folder, even for
 * files outside it.
 */
export function featureFileText(uri: string): string {
  return uri.startsWith('../') ? displayPath(path.resolve(projectRoot, uri)) : uri;
}
