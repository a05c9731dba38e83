import { errorText } from '../../../../reference-impl/base/errors.ts';
import { apiErrors } from './refusal.ts';
import { parseProxyEndpoint, type Toxic, toxicStreamName } from './toxic-proxy.ts';
import { type ToxicAttributes, toxics } from './toxics.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface ProxyFields {
  readonly name: string;
  readonly listen: string;
  readonly upstream: string;
  readonly enabled: boolean;
}

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch (thrown) {
    throw apiErrors.body(errorText(thrown));
  }
}

function fieldsOf(value: unknown): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw apiErrors.body('not a JSON object');
  return value as Fields;
}

/**
 * Reads a field that must have the type of its default, `absent`. Returns the default if the field is missing or null.
 */
function field<T extends string | number | boolean>(fields: Fields, name: string, absent: T): T {
  const value = fields[name] ?? absent;
  if (typeof value !== typeof absent) throw apiErrors.body(`${name} is not a ${typeof absent}`);
  return value as T;
}

export function parseProxy(body: string, absent: ProxyFields): ProxyFields {
  return proxyOf(parsed(body), absent);
}

export function parseProxies(body: string, absent: ProxyFields): ProxyFields[] {
  const items = parsed(body);
  if (!Array.isArray(items)) throw apiErrors.body('not a JSON array');
  return items.map((item) => proxyOf(item, absent));
}

function proxyOf(item: unknown, absent: ProxyFields): ProxyFields {
  const fields = fieldsOf(item);
  return {
    name: field(fields, 'name', absent.name),
    listen: listenOf(field(fields, 'listen', absent.listen)),
    upstream: field(fields, 'upstream', absent.upstream),
    enabled: field(fields, 'enabled', absent.enabled),
  };
}

/**
 * Normalizes a proxy's listening address. A missing host defaults to loopback, whereas Toxiproxy would listen on all
 * addresses.
 */
function listenOf(address: string): string {
  if (address === '') return '127.0.0.1:0';
  parseProxyEndpoint(address);
  return address.replace(/^(localhost)?:/, '127.0.0.1:');
}

export function parseToxic(body: string): Toxic {
  const fields = fieldsOf(parsed(body));
  const type = field(fields, 'type', '');
  const stream = field(fields, 'stream', 'downstream');
  if (!['upstream', 'downstream'].includes(toxicStreamName({ stream }))) throw apiErrors.stream();
  if (!Object.hasOwn(toxics, type)) throw apiErrors.toxicType();
  const name = field(fields, 'name', '') || `${type}_${stream}`;
  const toxicity = field(fields, 'toxicity', 1);
  return { attributes: parseAttributes(fields, type, {}), name, type, stream, toxicity };
}

export function parseToxicUpdate(body: string, toxic: Toxic): Pick<Toxic, 'attributes' | 'toxicity'> {
  const fields = fieldsOf(parsed(body));
  return {
    attributes: parseAttributes(fields, toxic.type, toxic.attributes),
    toxicity: field(fields, 'toxicity', toxic.toxicity),
  };
}

function parseAttributes(fields: Fields, type: string, absent: ToxicAttributes): ToxicAttributes {
  const given = fieldsOf(fields.attributes ?? {});
  const numbers = toxics[type]!.attributes.map((name) => [name, field(given, name, absent[name] ?? 0)] as const);
  const wrong = numbers.find(([, value]) => !Number.isSafeInteger(value));
  if (wrong !== undefined) throw apiErrors.body(`${wrong[0]} is not an integer`);
  return Object.fromEntries(numbers);
}
