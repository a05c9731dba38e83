// config/messageRequestMode.json and the response to request 402:
//   {"messageRequestModeMap":{"<topic>":{"<group>":{"consumerGroup","mode":"PULL"|"POP","popShareQueueNum","topic"}}}}
import { SwitchlabError } from '../../../base/errors.ts';
import { enumField, type BodyFields, fieldsOf, numberField, textField } from '../../../remoting/bodies/fields.ts';
import type { ConfigFile } from '../../../base/config-file.ts';
import type { ConfigFolder } from '../../config-files/config-folder.ts';
import { type ConfigFileValue, writePrettyJson } from '../../config-files/pretty.ts';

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

/** The message request modes (PULL or POP) that operators have set, by topic and group. */
export class RequestModes {
  readonly #file: ConfigFile;
  #modes = new Map<string, Map<string, RequestMode>>();

  /** Loads the modes from `messageRequestMode.json`. Throws STORE_CORRUPT or BODY_MALFORMED. */
  constructor(folder: ConfigFolder) {
    this.#file = folder.file('messageRequestMode.json');
    const stored = this.#file.load();
    if (stored !== null) this.#replaceModes(stored);
  }

  get(topic: string, group: string): RequestMode | undefined {
    return this.#modes.get(topic)?.get(group);
  }

  set(mode: RequestMode): void {
    const groups = this.#modes.get(mode.topic) ?? new Map<string, RequestMode>();
    this.#modes.set(mode.topic, groups.set(mode.consumerGroup, mode));
    this.#persist();
  }

  fields(): object {
    const topics = Array.from(this.#modes, ([topic, groups]) => [topic, Object.fromEntries(groups)] as const);
    return { messageRequestModeMap: Object.fromEntries(topics) };
  }

  /** On a slave, replaces the table with the master's. Throws BODY_MALFORMED. */
  replace(table: BodyFields): void {
    const wasEmpty = this.#modes.size === 0;
    this.#replaceModes(table);
    // As in Apache RocketMQ, no file is created until a mode is set.
    if (!wasEmpty || this.#modes.size > 0) this.#persist();
  }

  #replaceModes({ messageRequestModeMap }: BodyFields): void {
    const modes = new Map<string, Map<string, RequestMode>>();
    for (const [topic, groups] of Object.entries(fieldsOf(messageRequestModeMap, 'messageRequestModeMap'))) {
      const entries = Object.entries(fieldsOf(groups, topic));
      modes.set(topic, new Map(entries.map(([group, mode]) => [group, readRequestMode(fieldsOf(mode, group))])));
    }
    this.#modes = modes;
  }

  #persist(): void {
    this.#file.save(writePrettyJson(this.fields() as ConfigFileValue));
  }
}
