import { createHash } from 'node:crypto';
import { rename, writeFile } from 'node:fs/promises';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { within } from '../../base/waiting/within.ts';
import release from './toxiproxy-release.json' with { type: 'json' };

export const toxiproxyVersion = release.version;

/** The size limit for the download, which is twice the size of the largest binary. */
const bytesMax = 40_000_000;

interface Limits {
  readonly answerMs: number;
  readonly wholeMs: number;
  readonly stop: AbortSignal | undefined;
}

interface Address {
  /** The URL without user name and password. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

export interface DownloadOptions {
  readonly stop?: AbortSignal | undefined;
  /** This option and the following ones exist for tests. */
  readonly platform?: string;
  readonly sums?: Readonly<Record<string, string>>;
  /** The timeout for the response headers, needed on networks that silently drop packets. Default: 5 s. */
  readonly answerMs?: number;
  /** The timeout for the response body. Default: 60 s. */
  readonly wholeMs?: number;
}

/**
 * Downloads the pinned release to `file` atomically and makes it executable. `TOXIPROXY_MIRROR` is either `none` or
 * another base URL that serves paths such as `v2.12.0/toxiproxy-server-linux-amd64`. Throws an error with the reason on
 * failure.
 */
export async function downloadToxiproxy(
  file: string,
  { platform = platformHere(), sums = release.sha256, answerMs = 5_000, wholeMs = 60_000, stop }: DownloadOptions = {},
): Promise<void> {
  const mirror = process.env.TOXIPROXY_MIRROR || release.downloads;
  if (isOffline()) throw new Error('--offline prevents downloading it');
  if (mirror === 'none') throw new Error('TOXIPROXY_MIRROR=none prevents downloading it');
  if (sums[platform] === undefined) throw new Error(`there is no release for ${platform}`);
  const address = addressOf(mirror, `v${toxiproxyVersion}/toxiproxy-server-${platform}`);
  console.error(`Fetching Toxiproxy ${toxiproxyVersion} from ${address.url}`);
  const program = await fetchWhole(address, { answerMs, wholeMs, stop });
  if (createHash('sha256').update(program).digest('hex') !== sums[platform])
    throw new Error(`${address.url} is not the expected release: its SHA-256 does not match`);
  const scratch = `${file}-${process.pid}`;
  await writeFile(scratch, program, { mode: 0o755 });
  await rename(scratch, file);
}

function platformHere(): string {
  return `${process.platform}-${process.arch === 'x64' ? 'amd64' : process.arch}`;
}

function addressOf(mirror: string, name: string): Address {
  const url = URL.parse(`${mirror.replace(/\/+$/, '')}/${name}`);
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new Error('TOXIPROXY_MIRROR is not a URL that begins with http:// or https://');
  const user = [url.username, url.password].map(decodeURIComponent).join(':');
  url.username = '';
  url.password = '';
  return { url: url.href, headers: user === ':' ? {} : { authorization: `Basic ${btoa(user)}` } };
}

async function fetchWhole({ url, headers }: Address, { answerMs, wholeMs, stop }: Limits): Promise<Buffer> {
  const end = new AbortController();
  const restore = useProxies();
  try {
    const response = await within(fetch(url, { headers, signal: end.signal }), answerMs, stop);
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await within(bytesOf(response), wholeMs, stop);
  } catch (thrown) {
    const { cause = thrown } = thrown as Error;
    // Node's error message is empty when several addresses all refuse the connection.
    throw new Error(`${url}: ${errorText(cause) || String((cause as NodeJS.ErrnoException).code)}`, { cause: thrown });
  } finally {
    end.abort();
    restore();
  }
}

/**
 * Applies the user's HTTPS_PROXY and NO_PROXY until the returned function is called. Older Node versions need
 * NODE_USE_ENV_PROXY=1.
 */
function useProxies(): () => void {
  try {
    // An import of this module would load all of Node's HTTP client in every thread.
    return process.getBuiltinModule('node:http').setGlobalProxyFromEnv?.() ?? (() => undefined);
  } catch {
    throw new Error('HTTPS_PROXY or HTTP_PROXY is not a valid proxy URL'); // Node's message could reveal a password
  }
}

async function bytesOf({ body }: Response): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body ?? []) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > bytesMax) throw new Error(`longer than ${bytesMax} bytes`);
  }
  return Buffer.concat(chunks);
}
