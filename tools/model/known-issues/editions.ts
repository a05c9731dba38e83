import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

let editions: Readonly<Record<string, number>> | undefined;

function laterEditions(): Readonly<Record<string, number>> {
  return (editions ??= readYaml(
    path.join(projectRoot, 'matrix/issue-catalogue.yaml'),
    z.record(z.string(), z.int().min(2)),
  ));
}

/** Returns the edition of the issue catalogue in which a known or simulated issue was added. */
export const catalogueEditionOf = (id: string): number => laterEditions()[id] ?? 1;

export const currentCatalogueEdition = (): number => Math.max(...Object.values(laterEditions()));
