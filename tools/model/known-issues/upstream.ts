// Links to Apache's documentation and issue tracker. A link is labelled as a report or a fix only if the issue's file
// says so.
import type { KnownIssue } from './known-issue.ts';

type Links = Pick<KnownIssue, 'references' | 'upstream' | 'introducedBy' | 'fixed' | 'searched'>;

/** A reference as a Markdown link whose text says where it leads, such as "report #10666". */
export function referenceLink(issue: Links, url = issue.references[0]!): string {
  const number = /\/(?:issues|pull)\/(\d+)$/.exec(url)?.[1];
  return `[${kindOf(url, issue)}${number === undefined ? '' : ` #${number}`}](${url})`;
}

/**
 * Returns Markdown that describes an issue's status at Apache. For a fixed issue, it is a link to the first reference.
 * For an unfixed issue, it links to all references, and says so if no bug report is known.
 */
export function upstreamStatus(issue: Links): string {
  const { fixed, upstream, references, searched } = issue;
  if (fixed !== null) return referenceLink(issue);
  const links = references.map((url) => referenceLink(issue, url)).join(', ');
  if (searched !== undefined) return `no report found on ${searched}; ${links}`;
  const isReported = upstream !== undefined || references.some((url) => url.includes('/issues/'));
  return isReported ? links : `no report known; ${links}`;
}

/** Like `upstreamStatus`, but returns only the links to bug reports, pull requests and security advisories. */
export function trackerLinks(issue: Links): string {
  const urls = issue.fixed === null ? issue.references : issue.references.slice(0, 1);
  return urls
    .filter((url) => /\/(?:issues|pull)\/|CVE-/.test(url))
    .map((url) => referenceLink(issue, url))
    .join(', ');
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
export function apacheDocumentUrl(page: string): string | null {
  const issue = /^issues? (\d+)/.exec(page)?.[1];
  if (issue !== undefined) return `https://github.com/apache/rocketmq/issues/${issue}`;
  const [, name, language] =
    /^(deploy|design|quick_start|persistent_unique_broker_id)(?: \((cn|en)\))?$/.exec(page) ?? [];
  return name === undefined ? null : `${docs}/${language ?? 'en'}/controller/${name}.md`;
}
