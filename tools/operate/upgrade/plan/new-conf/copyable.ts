// Copies in `new-conf` are never masked, so a file is copied only if all its content is known to be free of secrets.

import { parseAllProperties } from '../../../../../reference-impl/config/properties.ts';
import { mentionsSecret } from '../../../../base/secrets.ts';
import { keysOfRole } from '../../../../model/deployment/conf-file.ts';
import { readYamlTrees, type YamlTree } from '../../../../model/deployment/platforms/yaml-tree.ts';
import { isSafeToQuote, isSafeVariable } from '../../platforms/plain-values.ts';

/** Whether a configuration contains only RocketMQ settings that are not secret, and comments that mention no secret. */
export function isCopyableConf(text: string): boolean {
  const isKnown = (key: string) => Object.values(keysOfRole).some((keys) => Object.hasOwn(keys, key));
  // Many files have misspelled or former keys, such as mapedFileSizeCommitLog and storePathIndex.
  const isHarmless = (key: string, value: string) =>
    (/size|num|time|interval|ratio|pages|max|min/i.test(key) && /^\d+$/.test(value)) ||
    (value !== '' && isSafeVariable(key, value));
  return (
    !mentionsSecret(text) &&
    parseAllProperties(text).every(({ key, value }) => isKnown(key) || isHarmless(key, value.trim()))
  );
}

/**
 * Whether a Compose file or manifest runs only images that `isServerImage` accepts, and has no secrets in its commands,
 * variables and configurations.
 */
export function isCopyableYaml(text: string, isServerImage: (image: YamlTree) => boolean): boolean {
  const trees = readYamlTrees(text);
  if ('why' in trees || mentionsSecret(text)) return false;
  const seen = new Set<YamlTree>();
  const isCopyable = (tree: YamlTree): boolean => {
    // Guard against cycles: a YAML alias can refer to a node that contains it.
    if (seen.has(tree)) return true;
    seen.add(tree);
    return tree.entries.every(([key, below]) => {
      if (key === 'image') return isServerImage(below);
      if (key === 'env' || key === 'environment') return below.entries.every((entry) => isPlainEntry(below, ...entry));
      if (/^(command|args|entrypoint|test)$/.test(key))
        return [below, ...below.items].every((word) => isSafeToQuote(word.text ?? ''));
      if (key === 'data' && tree.at('kind').exists)
        return below.entries.every(([, conf]) => isCopyableConf(conf.text ?? ''));
      if (key === 'content') return isCopyableConf(below.text ?? '');
      return (
        !/^(build|binaryData|annotations|options|driver_opts|httpHeaders|volumeAttributes)$/.test(key) &&
        isCopyable(below)
      );
    });
  };
  return trees.every(isCopyable);
}

/**
 * Whether an environment entry is free of secrets. Its form is `NAME: value`, `- NAME=value` or `- { name, value }`.
 */
function isPlainEntry(list: YamlTree, key: string, entry: YamlTree): boolean {
  if (list.form === 'map') return isSafeVariable(key, entry.text ?? '');
  if (entry.form === 'map') return isSafeVariable(entry.at('name').text ?? '', entry.at('value').text ?? '');
  const [, name = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(entry.text ?? '')!;
  return isSafeVariable(name, value);
}
