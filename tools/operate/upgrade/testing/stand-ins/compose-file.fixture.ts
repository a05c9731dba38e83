import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';

export interface SimulatedService {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly mounts: readonly { readonly source: string; readonly target: string }[];
  readonly ports: readonly { readonly published: number; readonly target: number }[];
}

interface Written {
  readonly image: string;
  readonly command?: string;
  readonly environment?: Readonly<Record<string, string>>;
  readonly volumes?: readonly string[];
  readonly ports?: readonly string[];
}

export const composeFile = 'docker-compose.yml';

export function servicesIn(folder: string): SimulatedService[] {
  const { services } = parse(readFileSync(path.join(folder, composeFile), 'utf8')) as {
    services: Readonly<Record<string, Written>>;
  };
  return Object.entries(services).map(([name, { image, command, environment, volumes, ports }]) => ({
    name,
    image,
    command: (command ?? '').split(' '),
    environment: environment ?? {},
    mounts: (volumes ?? []).map((text) => {
      const [source, target] = text.split(':') as [string, string];
      return { source: path.resolve(folder, source), target };
    }),
    ports: (ports ?? []).map((text) => {
      const [published, target] = text.split(':').map(Number) as [number, number];
      return { published, target };
    }),
  }));
}
