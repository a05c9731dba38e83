import path from 'node:path';
import { readYaml } from '../../base/input/yaml-file.ts';
import { compatibilityTableSchema } from './tables.ts';
import type { RunReport, ScenarioResult, Verdict } from './types.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export interface DocumentedCell {
  readonly requirement: string;
  /** The id of the cell's scenario. Present only if other cells have the same requirement. */
  readonly scenario?: string;
  readonly broker: string;
  readonly nameservers: string;
  readonly online: boolean;
  readonly switches: boolean;
}

export type CellIdentity = Pick<DocumentedCell, 'scenario' | 'requirement'>;

/**
 * The two compatibility tables, each a file in `matrix`: the guide's table of 4.x with 5.x, and the stages of a rolling
 * upgrade within 5.x.
 */
export const compatibilityTableNames = ['compatibility', 'rolling'] as const;
export type TableName = (typeof compatibilityTableNames)[number];

/**
 * A table of server combinations and their documented behaviour. The keys of `nameservers` and `brokers` name files in
 * `configs/topologies`.
 */
export interface CompatibilityTable {
  readonly feature: string;
  readonly nameservers: Readonly<Record<string, string>>;
  readonly brokers: Readonly<Record<string, string>>;
  readonly cells: readonly DocumentedCell[];
}

/**
 * The documented and the observed outcome of one cell. `observed` is null if the run did not get far enough to observe
 * it.
 */
export interface ObservedCell {
  readonly documented: string;
  readonly observed: string | null;
  readonly verdict: Verdict | null;
}

const tables: Partial<Record<TableName, CompatibilityTable>> = {};

export function readCompatibilityTable(name: TableName = 'compatibility'): CompatibilityTable {
  return (tables[name] ??= readYaml(path.join(projectRoot, `matrix/${name}.yaml`), compatibilityTableSchema));
}

export function compatibilityFeatureFiles(): string[] {
  return compatibilityTableNames.map((name) => readCompatibilityTable(name).feature);
}

export function cellName({ scenario, requirement }: CellIdentity): string {
  return scenario ?? requirement;
}

export function testsCell(
  { id, requirements }: Pick<ScenarioResult, 'id' | 'requirements'>,
  cell: CellIdentity,
): boolean {
  return cell.scenario === undefined ? requirements.includes(cell.requirement) : id === cell.scenario;
}

/** Names an outcome in the terms of the documented table. */
function inWords(online: boolean, traffic: boolean, switches: boolean): string {
  if (!online) return 'not online';
  if (!traffic) return 'online, no traffic';
  return switches ? 'works, switches' : 'works, no switch';
}

/** The outcome that a cell's scenario observed, or null if a required observation is missing. */
function observedWords(scenario: ScenarioResult): string | null {
  const last = (what: string) => scenario.observations.findLast((observation) => observation.what === what)?.value;
  const online = last('online');
  if (online === undefined) return null;
  if (online === false) return inWords(false, false, false);
  const traffic = last('traffic');
  const switches = last('switches');
  return traffic === undefined || switches === undefined ? null : inWords(true, traffic === true, switches === true);
}

export function observeCell(cell: DocumentedCell, report: RunReport): ObservedCell {
  const scenario = report.scenarios.find((scenario) => testsCell(scenario, cell));
  return {
    documented: inWords(cell.online, cell.online, cell.switches),
    observed: scenario ? observedWords(scenario) : null,
    verdict: scenario?.verdict ?? null,
  };
}

/** Maps the outcomes stored in `matrix.json` to display text. */
const outcomes: Readonly<Record<string, string>> = {
  'works, switches': 'works, fails over',
  'works, no switch': 'works, no failover',
};

export function cellOutcomeText(outcome: string): string {
  return outcomes[outcome] ?? outcome;
}

export function documentedOutcomeText({ online, switches }: DocumentedCell): string {
  return cellOutcomeText(inWords(online, online, switches));
}

export function testedRows(
  { brokers, cells }: CompatibilityTable,
  report: RunReport,
): { readonly name: string; readonly cells: readonly DocumentedCell[] }[] {
  const tested = cells.filter((cell) => observeCell(cell, report).verdict !== null);
  return Object.entries(brokers)
    .map(([broker, name]) => ({ name, cells: tested.filter((cell) => cell.broker === broker) }))
    .filter((row) => row.cells.length > 0);
}
