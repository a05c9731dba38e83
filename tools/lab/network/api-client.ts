import { Toxiproxy } from 'toxiproxy-node-client';

const loopback = '127.0.0.1';

/**
 * Creates a client for a link server on loopback. It bypasses the user's `HTTP_PROXY`, which could not reach that
 * address.
 */
export function linkServerClient(url: string): Toxiproxy {
  const direct = (process.env.no_proxy ?? process.env.NO_PROXY ?? '').split(/[,\s]+/).filter((host) => host !== '');
  if (!direct.includes(loopback)) process.env.no_proxy = [...direct, loopback].join(',');
  return new Toxiproxy(url);
}
