import { ConfFile } from '../../model/deployment/conf-file.ts';
import { Deployment } from '../../model/deployment/deployment.ts';
import { diagnose, type Finding } from './diagnose.ts';

/** The rules and cases that judge a line by its own text. All others need to know which lines and servers there are. */
const ofOneLine = new Set([
  'D2/peers',
  'D4/blank',
  'D4/commas',
  'D4/port',
  'D6/comment',
  'D6/misspelled',
  'D6/unknown',
  'D6/value',
  'D21/separator',
  'D23/blank',
  'D23/commas',
  'D23/port',
  'D23/scheme',
  'D24/peers',
  'D70',
  'D71',
  'D72',
  'D75',
  'D77',
]);

/** The mistakes in the fixed text of templates that could not be filled in. */
export function diagnoseTemplates(templates: readonly ConfFile[]): Finding[] {
  return templates.flatMap((template) =>
    // Findings about a missing key are located at the beginning, which line 0 sets apart from the lines of the template.
    diagnose(new Deployment([new ConfFile({ ...template.facts, begins: 0 })]))
      .filter(
        ({ rule, caseName, line }) => line > 0 && (ofOneLine.has(rule.id) || ofOneLine.has(`${rule.id}/${caseName}`)),
      )
      .map((finding) => Object.assign(finding, { follows: null })),
  );
}
