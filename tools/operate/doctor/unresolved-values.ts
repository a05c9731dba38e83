import { keysOfRole } from '../../model/deployment/conf-file.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import type { LeftOut } from '../../model/deployment/platforms/workload.ts';
import type { DeploymentReading } from '../../model/deployment/read/read-deployment.ts';
import { abridged } from './output/not-checked.ts';
import type { Diagnostic } from './rule.ts';

/**
 * Returns a filter for the diagnostics that hold regardless of unresolved values. It drops those that quote such a
 * value or are located at its line, unless no release has that line's key.
 */
export function independentOfUnresolved({ files }: Deployment): (diagnostic: Diagnostic) => boolean {
  const open = files.flatMap((file) =>
    file.facts.pairs.filter(({ isUnresolved }) => isUnresolved === true).map((pair) => ({ file, pair })),
  );
  // A finding about a missing key is located at the start of the configuration.
  const beginnings = files
    .filter(({ facts }) => facts.isPartial)
    .map(({ path, facts }) => `${path}:${facts.begins ?? 1}`);
  if (open.length + beginnings.length === 0) return () => true;
  const placeOf = ({ file, pair }: (typeof open)[number]) => `${pair.path ?? file.path}:${pair.line}`;
  const [known, unknown] = [true, false].map((isKnown) =>
    open.filter(({ file, pair }) => Object.hasOwn(keysOfRole[file.role], pair.key) === isKnown),
  );
  const values = [...new Set(open.map(({ pair }) => pair.value.trim()).filter((value) => value.length > 2))];
  const [aboutValues, aboutKeys] = [new Set([...known!.map(placeOf), ...beginnings]), new Set(unknown!.map(placeOf))];
  return ({ file, line, text }) => {
    const place = `${file.path}:${line}`;
    return aboutKeys.has(place) || (!aboutValues.has(place) && !values.some((value) => text.includes(value)));
  };
}

/** Adds what could not be resolved to the list of what was not checked: one entry for each file. */
export function withUnresolved(read: DeploymentReading): DeploymentReading {
  const entries = read.deployment.files.flatMap((file) => {
    const { pairs, isPartial, rewrittenAt, begins = 1 } = file.facts;
    const values = pairs
      .filter(({ key, isUnresolved }) => isUnresolved === true && file.origin(key) === 'assumed')
      .map(({ path = file.path, line, key }) => ({ path, line, what: key }));
    return isPartial
      ? [
          ...values,
          {
            path: file.path,
            line: begins,
            what:
              rewrittenAt === undefined
                ? 'settings that a script adds'
                : `what ${rewrittenAt.path}:${rewrittenAt.line} changes`,
          },
        ]
      : values;
  });
  const unresolved = [...Map.groupBy(entries, ({ path }) => path)].map(([path, own]): LeftOut => {
    const names = abridged([...new Set(own.map(({ what }) => what))], 6);
    return { path, line: own[0]!.line, why: `cannot be determined from these files: ${names}` };
  });
  return { ...read, leftOut: [...read.leftOut, ...unresolved] };
}
