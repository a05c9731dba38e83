import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Location, Log, Notification, ReportingDescriptor, Result } from 'sarif';
import { type Finding, findingLocations, remedyOf } from '../diagnose.ts';
import { notCheckedText } from './not-checked.ts';
import { isServerAddress } from '../place-text.ts';
import { justificationOf, proofScenarioText, type ReferenceResolver } from '../references.ts';
import { inReportOrder } from './report-order.ts';
import { doctorVerdict } from '../verdict.ts';
import { missingReleaseText } from './verdict-text.ts';
import { rules } from '../rules/index.ts';
import type { UncheckedInput, FileLocation } from '../../../model/deployment/platforms/workload.ts';

const schema = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

/** Renders findings as a SARIF 2.1.0 log. Each case of a rule becomes a SARIF rule, such as `D4/commas`. */
export function renderSarif(
  findings: readonly Finding[],
  references: ReferenceResolver,
  leftOut: readonly UncheckedInput[] = [],
  verdict = doctorVerdict({ clusters: [], leftOut }, findings),
): string {
  const descriptors = rules.flatMap((rule) =>
    Object.entries(rule.cases).map(([name, about]): ReportingDescriptor => {
      const basis = justificationOf(about, references);
      const help = `${about.remedy} ${basis.text} Proof: ${proofScenarioText(about, references)}`;
      return {
        id: `${rule.id}/${name}`,
        name: pascal(`${rule.name}-${name}`),
        shortDescription: { text: `${rule.title}: ${about.finds}` },
        fullDescription: { text: about.consequence },
        help: { text: help },
        helpUri: basis.url ?? undefined,
        defaultConfiguration: { level: about.severity },
        properties: { requirement: about.requirement },
      };
    }),
  );
  const places = new Map(descriptors.map(({ id }, i) => [id, i]));
  const gaps = leftOut.map((entry): Notification => {
    return { level: 'warning', message: { text: notCheckedText(entry) }, locations: [locationOf(entry)] };
  });
  if (verdict.lacksRelease) gaps.push({ level: 'warning', message: { text: missingReleaseText } });
  const log: Log = {
    $schema: schema,
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'switchlab doctor', rules: descriptors } },
        properties: { outcome: verdict.outcome },
        invocations: [{ executionSuccessful: verdict.outcome !== 'undecided', toolExecutionNotifications: gaps }],
        results: inReportOrder(findings).map((finding): Result => {
          const ruleId = `${finding.rule.id}/${finding.caseName}`;
          return {
            ruleId,
            ruleIndex: places.get(ruleId)!,
            level: finding.severity,
            message: { text: `${finding.text}. ${finding.about.consequence} ${remedyOf(finding)}` },
            locations: findingLocations(finding).map(locationOf),
          };
        }),
      },
    ],
  };
  return JSON.stringify(log, null, 1);
}

/**
 * Returns the SARIF location of a finding. GitHub's code scanning requires a physical location with no scheme other
 * than `file`, so a server's address is turned into a relative path.
 */
function locationOf({ path: file, line }: FileLocation): Location {
  if (!isServerAddress(file))
    return { physicalLocation: { artifactLocation: { uri: uriOf(file) }, region: { startLine: line } } };
  return {
    physicalLocation: { artifactLocation: { uri: `servers/${encodeURIComponent(file)}` } },
    logicalLocations: [{ name: file, kind: 'resource' }],
  };
}

function uriOf(file: string): string {
  return path.isAbsolute(file) ? pathToFileURL(file).href : file.split(path.sep).map(encodeURIComponent).join('/');
}

function pascal(name: string): string {
  return name.replaceAll(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
}
