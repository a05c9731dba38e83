// Reads `tools.yml`, which holds the `accessKey` and `secretKey` of mqadmin.
import { yaml11Text } from '../../../../reference-impl/base/yaml11.ts';
import { findIllegalYamlText } from './accounts-damage.ts';
import type { ToolsFile } from './auxiliary-file.ts';
import type { SourceReader } from '../platforms/reader.ts';
import type { SourceText } from '../platforms/workload.ts';
import { readYamlTrees } from '../platforms/yaml-tree.ts';

export const toolsFileReader: SourceReader = {
  accepts: (name) => /^tools\.ya?ml$/.test(name),
  read: (files) => ({ confs: [], workloads: [], leftOut: [], auxiliaryFiles: files.map(readToolsFile) }),
};

/**
 * Parses `tools.yml` as mqadmin does in every release: unquoted numbers are normalized, and the account is optional.
 */
export function readToolsFile({ path, text }: SourceText): ToolsFile {
  const trees = readYamlTrees(text);
  const damage = findIllegalYamlText(text) ?? ('why' in trees ? trees : null);
  const root = 'why' in trees ? undefined : trees[0];
  const [accessKey, secretKey] = ['accessKey', 'secretKey'].map((key) => {
    const { text: written, scalar } = root?.at(key) ?? {};
    return scalar?.type === 'PLAIN' ? yaml11Text(written ?? '') : written;
  });
  const account = damage === null && accessKey?.trim() && secretKey?.trim() ? { accessKey, secretKey } : null;
  return { kind: 'tools', path, line: damage?.line ?? root?.at('accessKey').line ?? 1, account, damage };
}
