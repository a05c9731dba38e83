import type { StatefulSet } from './manifests.fixture.ts';

/**
 * Returns a StatefulSet as changed by `kubectl scale`, `set` or `patch`.
 * @param words the arguments after the verb
 */
export function changedSet(set: StatefulSet, verb: string, words: readonly string[]): StatefulSet {
  const { spec } = set;
  if (verb === 'scale') {
    const replicas = Number(/^--replicas=(\d+)$/.exec(words.at(-1)!)![1]);
    return { ...set, spec: { ...spec, replicas } };
  }
  if (verb === 'patch') {
    const patch = JSON.parse(words.at(-1)!) as { readonly spec: Pick<StatefulSet['spec'], 'updateStrategy'> };
    return { ...set, spec: { ...spec, ...patch.spec } };
  }
  const [, key, value] = /^([^=]+)=(.*)$/.exec(words.at(-1)!)!;
  const [container] = spec.template.spec.containers;
  if (words[0] === 'image' && container!.name !== key)
    throw new Error(`error: unable to find container named "${key}" in ${set.metadata.name}`);
  const env = (container!.env ?? []).filter(({ name }) => name !== key);
  const own = words[0] === 'image' ? { image: value! } : { env: [...env, { name: key!, value: value! }] };
  const containers = [{ ...container!, ...own }];
  return { ...set, spec: { ...spec, template: { spec: { ...spec.template.spec, containers } } } };
}
