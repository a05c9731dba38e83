import { assumedKeysUsedBy, ownAddressKeys } from '../../model/deployment/assumed-keys.ts';
import { ConfFile } from '../../model/deployment/conf-file.ts';
import { Deployment } from '../../model/deployment/deployment.ts';
import { diagnose, type Finding } from './diagnose.ts';

/** The rules and cases that need only the text of a single line. */
const singleLineCases = new Set([
  'D2/peers',
  'D4/blank',
  'D4/commas',
  'D4/port',
  'D6/comment',
  'D6/misspelled',
  'D6/unknown',
  'D6/value',
  'D12/wildcard',
  'D21/separator',
  'D23/blank',
  'D23/commas',
  'D23/port',
  'D23/scheme',
  'D24/peers',
  'D27/temporary',
  'D62/known-secret',
  'D64/not-encrypted',
  'D70',
  'D71',
  'D72',
  'D75',
  'D76/unreadable',
  'D77',
]);

/**
 * The rules and cases that combine several lines of one file, or depend on the release. Those in neither set need to
 * know which servers the cluster has.
 */
const singleFileCases = new Set([
  'D3/port',
  'D3/off',
  'D4/namesrv',
  'D5/no-domain',
  'D6/fixed-place',
  'D6/twice',
  'D7/mode-off',
  'D8/slave-id',
  'D8/master-id',
  'D13/within',
  'D15/temporary',
  'D16',
  'D18/sync-master',
  'D19',
  'D26/off',
  'D26/slave',
  'D62',
  'D65/former-name',
  'D66/one-folder',
  'D80',
  'D81',
  'D83',
  'D86',
]);

/**
 * Whether a finding is the summary of a release's known issues. Its count and ranking of the issues would be wrong
 * without the other servers.
 */
const isReleaseSummary = ({ rule, severity }: Finding) => rule.id === 'D19' && severity === 'note';

const isAmong = (cases: ReadonlySet<string>, { rule, caseName }: Finding) =>
  cases.has(rule.id) || cases.has(`${rule.id}/${caseName}`);

/** The keys that rules read only to distinguish servers. Their values do not affect the findings for a single file. */
const identifyingKeys = new Set(['brokerName', 'brokerClusterName', 'namesrvAddr', ...ownAddressKeys]);

/** Diagnoses templates whose variables could not be filled in, and returns the mistakes in their literal text. */
export function diagnoseTemplates(templates: readonly ConfFile[]): Finding[] {
  return templates.flatMap(({ facts }) => {
    // A finding about a missing key is located at the line `begins`. Setting that to 0 distinguishes such findings from
    // those on the template's lines, so they can be dropped below.
    const alone = new Deployment([new ConfFile({ ...facts, begins: 0 })]);
    const readsOnlyFixedText = ({ rule }: Finding) =>
      assumedKeysUsedBy(alone, (observed) => rule.check(observed)).every((key) => identifyingKeys.has(key));
    const isDecided = (finding: Finding) =>
      isAmong(singleLineCases, finding) ||
      (facts.hasFixedKeys === true && isAmong(singleFileCases, finding) && readsOnlyFixedText(finding));
    return diagnose(alone)
      .filter((finding) => finding.line > 0 && !isReleaseSummary(finding) && isDecided(finding))
      .map((finding) => Object.assign(finding, { follows: null }));
  });
}
