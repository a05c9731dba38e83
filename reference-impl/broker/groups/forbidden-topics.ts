// The topics that each group may not read. In the new release they are stored as `forbiddenTable` in
// subscriptionGroup.json:
//   {"<group>":{"<topic>":<permissions that the group lacks>}}
import { fieldsOf, numberField } from '../../remoting/bodies/fields.ts';
import { Perm } from '../topics/topic-config.ts';

export type ForbiddenTopic = readonly [topic: string, lacks: number];

/** Reads one group's member of `forbiddenTable`. Throws BODY_MALFORMED. */
export function readForbiddenTopics(value: unknown): ForbiddenTopic[] {
  const topics = fieldsOf(value, 'forbiddenTable');
  return Object.keys(topics).map((topic) => [topic, numberField(topics, topic, 0)]);
}

export class ForbiddenTopics {
  readonly #groups = new Map<string, Map<string, number>>();

  groups(): Iterable<string> {
    return this.#groups.keys();
  }

  topicsOf(group: string): ForbiddenTopic[] | undefined {
    const topics = this.#groups.get(group);
    return topics && [...topics];
  }

  replace(group: string, topics: readonly ForbiddenTopic[]): void {
    if (topics.length === 0) this.#groups.delete(group);
    else this.#groups.set(group, new Map(topics));
  }

  isBarred(group: string, topic: string): boolean {
    return this.#groups.size > 0 && (this.#lacks(group, topic) & Perm.READ) !== 0;
  }

  /**
   * Forbids or allows a group to read a topic. Only this topic changes, whereas Apache RocketMQ clears all of the
   * group's forbidden topics when one of them becomes readable.
   */
  set(group: string, topic: string, isBarred: boolean): void {
    const lacks = isBarred ? this.#lacks(group, topic) | Perm.READ : this.#lacks(group, topic) & ~Perm.READ;
    const topics = this.#groups.get(group) ?? new Map<string, number>();
    if (lacks === 0) topics.delete(topic);
    else topics.set(topic, lacks);
    if (topics.size === 0) this.#groups.delete(group);
    else this.#groups.set(group, topics);
  }

  fields(): object {
    return Object.fromEntries(Array.from(this.#groups, ([group, topics]) => [group, Object.fromEntries(topics)]));
  }

  #lacks(group: string, topic: string): number {
    return this.#groups.get(group)?.get(topic) ?? 0;
  }
}
