import { parseDocument, visit } from 'yaml';
import { SwitchlabError } from './errors.ts';
import { yaml11Text } from './yaml11.ts';

/**
 * Parses YAML into maps and lists whose scalars are strings or null. A plain scalar keeps its literal text, or with
 * `asValues` becomes the text of its YAML 1.1 value, as in SnakeYAML. Throws CONFIG_FILE_UNREADABLE with the file and
 * line but no content, which may be secret.
 */
export function readYaml(path: string, text: string, { asValues }: { readonly asValues: boolean }): unknown {
  const document = parseDocument(text, { schema: 'failsafe', merge: true, prettyErrors: false });
  const [error] = document.errors;
  if (error !== undefined) {
    const line = text.slice(0, error.pos[0]).split('\n').length;
    const what = error.code.toLowerCase().replaceAll('_', ' ');
    throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${path}:${line} is no YAML: ${what}.`);
  }
  visit(document, {
    Scalar(key, scalar) {
      if (key === 'key' || scalar.type !== 'PLAIN' || scalar.tag !== undefined) return;
      const written = String(scalar.value);
      scalar.value = isNull.test(written) ? null : asValues ? yaml11Text(written) : written;
    },
  });
  try {
    return document.toJS();
  } catch {
    // Drop the library's message, which includes the alias name.
    throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${path} is no YAML: an alias without anchor, or too many.`);
  }
}

const isNull = /^(~|null|Null|NULL|)$/;
