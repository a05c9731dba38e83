/**
 * An index of the keys `<topic>@<group>`, so that deleting one topic or group need not read them all. The key of a
 * broadcasting group has more parts, and is found only by `ofTopic`.
 */
export class OffsetKeys {
  /** For each topic, the rest of its keys. */
  readonly #byTopic = new Map<string, Set<string>>();
  readonly #byGroup = new Map<string, Set<string>>();

  add(key: string): void {
    const [topic, group] = split(key);
    this.#byTopic.set(topic, (this.#byTopic.get(topic) ?? new Set<string>()).add(group));
    this.#byGroup.set(group, (this.#byGroup.get(group) ?? new Set<string>()).add(topic));
  }

  delete(key: string): void {
    const [topic, group] = split(key);
    removeFrom(this.#byTopic, topic, group);
    removeFrom(this.#byGroup, group, topic);
  }

  ofTopic(topic: string): string[] {
    return Array.from(this.#byTopic.get(topic) ?? [], (group) => `${topic}@${group}`);
  }

  groupsOf(topic: string): string[] {
    return [...(this.#byTopic.get(topic) ?? [])].filter(isGroup);
  }

  topicsOf(group: string): string[] {
    return isGroup(group) ? [...(this.#byGroup.get(group) ?? [])] : [];
  }
}

function isGroup(rest: string): boolean {
  return !rest.includes('@');
}

function split(key: string): [topic: string, rest: string] {
  const at = key.indexOf('@');
  return [key.slice(0, at), key.slice(at + 1)];
}

function removeFrom(index: Map<string, Set<string>>, name: string, member: string): void {
  const members = index.get(name);
  members?.delete(member);
  if (members?.size === 0) index.delete(name);
}
