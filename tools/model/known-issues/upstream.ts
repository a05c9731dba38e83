// Links to Apache's documentation and issue tracker. A link is labelled as a report or a fix only if the issue's file says so.
import type { KnownIssue } from './known-issue.ts';

type Links = Pick<KnownIssue, 'references' | 'upstream' | 'introducedBy' | 'fixed'>;

/** The first reference as a Markdown link whose text says where it leads, such as "report #10666". */
export function referenceLink(issue: Links): string {
  const url = issue.references[0]!;
  const number = /\/(?:issues|pull)\/(\d+)$/.exec(url)?.[1];
  return `[${kindOf(url, issue)}${number === undefined ? '' : ` #${number}`}](${url})`;
}

/** Like `referenceLink`, but adds "not reported yet" if the issue is unfixed and has no known upstream report. */
export function upstreamStatus(issue: Links): string {
  const isUnreported =
    issue.fixed === null && issue.upstream === undefined && !issue.references.some((url) => url.includes('/issues/'));
  return `${isUnreported ? 'not reported yet; ' : ''}${referenceLink(issue)}`;
}

function kindOf(url: string, { upstream, introducedBy, fixed }: Links): string {
  if (url.endsWith(`/pull/${introducedBy}`)) return 'introduced by';
  if (url.includes('CVE-')) return 'advisory';
  if (url.includes('/issues/')) return upstream === undefined ? 'related report' : 'report';
  if (!url.includes('/pull/')) return 'source code';
  if (upstream === undefined) return 'related change';
  return fixed === null ? 'pull request' : 'fix';
}

const docs = 'https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs';

/** The URL of a page as named in `matrix/requirements.yaml`; null if it has no stable URL. */
export function pageUrl(page: string): string | null {
  const issue = /^issues? (\d+)/.exec(page)?.[1];
  if (issue !== undefined) return `https://github.com/apache/rocketmq/issues/${issue}`;
  const [, name, language] =
    /^(deploy|design|quick_start|persistent_unique_broker_id)(?: \((cn|en)\))?$/.exec(page) ?? [];
  return name === undefined ? null : `${docs}/${language ?? 'en'}/controller/${name}.md`;
}
