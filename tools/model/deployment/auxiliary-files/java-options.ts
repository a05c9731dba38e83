import type { JavaOptions } from './auxiliary-file.ts';
import type { SourceText } from '../platforms/workload.ts';

export function isStartFile(name: string): boolean {
  return /\.(sh|cmd|bat|service|txt|env|options)$/i.test(name);
}

const option = /-D(tls\.[\w.]+)=("[^"]*"|'[^']*'|[^\s"']+)/g;

export function readJavaOptions({ path, text }: SourceText): JavaOptions | null {
  const options = text.split(/\r\n?|\n/).flatMap((line, i) => {
    const found = /^\s*#/.test(line) ? [] : [...line.matchAll(option)];
    return found.map(([, key, value]) => ({ key: key!, value: value!.replaceAll(/["']/g, ''), line: i + 1 }));
  });
  return options.length === 0 ? null : { kind: 'options', path, options };
}
