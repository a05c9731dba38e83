import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

export function temporaryHome(files: Readonly<Record<string, string>>): Disposable & {
  readonly path: string;
  write(name: string, text: string): void;
} {
  const home = mkdtempSync(path.join(tmpdir(), 'home-'));
  const write = (name: string, text: string) => {
    const file = path.join(home, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
  return { path: home, write, [Symbol.dispose]: () => rmSync(home, { recursive: true, force: true }) };
}
