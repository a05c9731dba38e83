import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { TestContext } from 'node:test';
import { fileURLToPath } from 'node:url';
import { convertGroupStores, type ConvertedMember, type ConvertOptions } from './convert.ts';

const golden = new URL('../../../golden/dledger/', import.meta.url);

/** Stores of real groups: `golden/dledger/<name>.tar.gz`. */
export const goldenGroups = readdirSync(golden)
  .filter((name) => name.endsWith('.tar.gz'))
  .map((name) => name.slice(0, -'.tar.gz'.length));

/** A golden group's expected contents, from its raw bytes and from the client that wrote the messages. */
export interface ExpectedContents {
  readonly wins: string;
  readonly members: Readonly<Record<string, { readonly lastIndex: number; readonly equalToLongestUpTo: number }>>;
  readonly plain?: { readonly records: readonly [offset: number, size: number, ...rest: RecordColumns][] };
  readonly entries: readonly [index: number, term: number, pos: number, size: number, ...rest: RecordColumns][];
  readonly queueEnds: Readonly<Record<string, number>>;
  readonly toldStored: readonly [topic: string, queue: number, offset: number, key: string][];
}

export type RecordColumns = [topic: string, queue: number, queueOffset: number, key: string, tx: string];

export function expectedContentsOf(group: string): ExpectedContents {
  return JSON.parse(readFileSync(new URL(`${group}.expected.json`, golden), 'utf8')) as ExpectedContents;
}

export function temporaryFolder(t: TestContext): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'convert-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function unpack(group: string, folder: string): string[] {
  execFileSync('tar', ['-xzf', fileURLToPath(new URL(`${group}.tar.gz`, golden)), '-C', folder]);
  return ['n0', 'n1', 'n2'].map((id) => path.join(folder, id));
}

export function newConf(folder: string, settings = ''): string {
  const file = path.join(folder, 'broker.conf');
  const sizes = 'mappedFileSizeCommitLog=32768\nmappedFileSizeConsumeQueue=6000\nmaxHashSlotNum=100\nmaxIndexNum=400\n';
  writeFileSync(file, `enableControllerMode=true\n${sizes}${settings}`);
  return file;
}

export function convertQuietly(
  options: Partial<ConvertOptions> & Pick<ConvertOptions, 'stores'>,
): Promise<ConvertedMember[]> {
  const all = { to: null, conf: null, inPlace: false, others: [], groupSize: 3, ...options };
  return convertGroupStores(all, { planned() {}, progress() {} });
}

export function contents(folder: string): Map<string, Buffer> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)));
  return new Map(paths.toSorted().map((name) => [name, readFileSync(path.join(folder, name))]));
}
