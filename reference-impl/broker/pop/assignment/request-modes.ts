// config/messageRequestMode.json and the response to request 402:
//   {"messageRequestModeMap":{"<topic>":{"<group>":{"consumerGroup","mode":"PULL"|"POP","popShareQueueNum","topic"}}}}
import { SwitchlabError } from '../../../base/errors.ts';
import { enumField, type BodyFields, fieldsOf, numberField, textField } from '../../../remoting/bodies/fields.ts';
import type { ConfigFile } from '../../../base/config-file.ts';
import type { ConfigFolder } from '../../config-files/config-folder.ts';
import { type ConfigFileValue, writePrettyJson } from '../../config-files/pretty.ts';
import type { Table, TableEntry } from '../../tables/table.ts';
import type { TableSet } from '../../tables/table-set.ts';

const modes = ['PULL', 'POP'] as const;

export interface RequestMode {
  readonly consumerGroup: string;
  /** Whether the group uses PULL or POP. Null if an unknown mode was set, in which case the group pulls. */
  readonly mode: (typeof modes)[number] | null;
  readonly popShareQueueNum: number;
  readonly topic: string;
}

/** Decodes a message request mode from a request or from the stored table. Throws BODY_MALFORMED. */
export function readRequestMode(fields: BodyFields): RequestMode {
  const topic = textField(fields, 'topic');
  const consumerGroup = textField(fields, 'consumerGroup');
  const mode = fields.mode === undefined ? 'PULL' : enumField(fields, 'mode', modes);
  if (topic === null || consumerGroup === null) {
    throw new SwitchlabError('BODY_MALFORMED', 'A message request mode names no topic or no consumerGroup.');
  }
  return { consumerGroup, mode, popShareQueueNum: numberField(fields, 'popShareQueueNum', 0), topic };
}

/** The entries in `messageRequestMode.json`, or in the response to request 402. Throws BODY_MALFORMED. */
export function requestModeEntries({ messageRequestModeMap }: BodyFields): TableEntry[] {
  return Object.entries(fieldsOf(messageRequestModeMap, 'messageRequestModeMap')).flatMap(([topic, groups]) =>
    Object.entries(fieldsOf(groups, topic)).map(([group, mode]): TableEntry => [`${topic}@${group}`, mode]),
  );
}

/** The message request modes (PULL or POP) that operators have set, by topic and group. */
export class RequestModes implements Table {
  readonly name = 'requestModes';
  readonly file: ConfigFile;
  readonly #tables: TableSet;
  readonly #modes = new Map<string, RequestMode>();

  /** Loads the modes from `messageRequestMode.json`. Throws STORE_CORRUPT or BODY_MALFORMED. */
  constructor(folder: ConfigFolder) {
    this.#tables = folder.tables;
    this.file = folder.file('messageRequestMode.json');
    for (const [key, mode] of requestModeEntries(this.file.load() ?? {})) this.take(key, mode);
    folder.tables.open(this);
  }

  get size(): number {
    return this.#modes.size;
  }

  get(topic: string, group: string): RequestMode | undefined {
    return this.#modes.get(`${topic}@${group}`);
  }

  set(mode: RequestMode): void {
    const key = `${mode.topic}@${mode.consumerGroup}`;
    this.#modes.set(key, mode);
    this.#tables.changed(this, [key]);
  }

  fields(): object {
    const topics = Array.from(
      Map.groupBy(this.#modes.values(), ({ topic }) => topic),
      ([topic, modes]) => [topic, Object.fromEntries(modes.map((mode) => [mode.consumerGroup, mode]))] as const,
    );
    return { messageRequestModeMap: Object.fromEntries(topics) };
  }

  keys(): Iterable<string> {
    return this.#modes.keys();
  }

  entry(key: string): RequestMode | null {
    return this.#modes.get(key) ?? null;
  }

  take(key: string, entry: unknown): void {
    if (entry === null) this.#modes.delete(key);
    else this.#modes.set(key, readRequestMode(fieldsOf(entry, key)));
  }

  text(): string {
    return writePrettyJson(this.fields() as ConfigFileValue);
  }
}
