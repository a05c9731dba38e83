import type { Role } from '../role.ts';

/** Images that have RocketMQ in their name but are not servers. */
const toolImagePattern = /dashboard|console|exporter|operator|client|producer|consumer|connect|schema/i;

/** Matches images such as `apache/rocketmq`, `registry.example.com/mq/rocketmq-broker` and `tools:rocketmq4.9`. */
export function isRocketMqImage(image: string): boolean {
  const name = image.replace(/@.*$/, '').replace(/:[^/:]*$/, '');
  return [name, image].some((text) => /rocket-?mq|\brmq/i.test(text) && !toolImagePattern.test(text));
}

export const isToolImage = (image: string) => toolImagePattern.test(image);

/** Matches Apache's images in any registry. They have no default command, and use the distribution's folder layout. */
export function isApacheImage(image: string): boolean {
  return /(^|\/)(apache|apacherocketmq)\/rocketmq([:@]|$)/.test(image);
}

/** Matches Apache's images and their mirrors in private registries, which are recognized by a release in the tag. */
export function isApacheImageOrMirror(image: string): boolean {
  const isOther = /(^|\/)rocketmqinc\//.test(image);
  return (
    isApacheImage(image) || (!isOther && /(^|\/)(apache[-_])?rocketmq:v?\d+\.\d+\.\d+(-[\w.-]+)?(@|$)/.test(image))
  );
}

/** The release in the image's tag, such as `5.3.3`; null for `latest` and for images that are not RocketMQ. */
export function releaseOfImage(image: string): string | null {
  const tag = /:([^/:@]+)(@.*)?$/.exec(image)?.[1] ?? 'latest';
  // 4.4.0 is the last release published under this name.
  if (/(^|\/)rocketmqinc\/rocketmq([:@]|$)/.test(image) && tag === 'latest') return '4.4.0';
  return isRocketMqImage(image) ? (/(?<![\d.])\d+\.\d+\.\d+/.exec(tag)?.[0] ?? null) : null;
}

/**
 * Returns a container's release: from the image's tag, or else from the name of a distribution folder in the command.
 * Mounted paths are ignored unless they lead to a program, because their folder names are arbitrary.
 * @param targets the mount targets in the container
 */
export function containerRelease(image: string, words: readonly string[], targets: readonly string[]): string | null {
  const paths = words.flatMap((word) => word.match(/[^\s"'=]*rocketmq-(?:all-)?\d+\.\d+\.\d+[^\s"';&|]*/g) ?? []);
  const isMounted = (file: string) => targets.some((target) => `${file}/`.startsWith(`${target.replace(/\/$/, '')}/`));
  const chosenPath = paths.find((file) => isProgram(file) || !isMounted(file));
  return releaseOfImage(image) ?? releaseOfFolder(chosenPath ?? '');
}

const isProgram = (file: string) => /\/mq[a-z]+(\.sh|\.cmd)?$/.test(file);

/** Also reads a folder such as /opt/mq/current-5.5.1, which is how a runbook names the new release's folder. */
export function releaseOfFolder(file: string): string | null {
  const named = /rocketmq-(?:all-)?(\d+\.\d+\.\d+)/.exec(file);
  return (named ?? /[-/]([45]\.\d+\.\d+)(?:\/bin\/|\/?$)/.exec(file))?.[1] ?? null;
}

const names: readonly (readonly [Role, RegExp])[] = [
  ['namesrv', /name-?(srv|server|service)|\bns\b|:server\b/i],
  ['controller', /controller/i],
  ['proxy', /proxy/i],
  ['broker', /broker/i],
];

/**
 * Infers a server's role from names, such as those of an image, a container or the resource that owns it. The first
 * name that suggests exactly one role decides; returns null if there is none.
 */
export function inferRoleFromNames(...hints: readonly string[]): Role | null {
  for (const name of hints) {
    const found = names.filter(([, pattern]) => pattern.test(name));
    if (found.length === 1) return found[0]![0];
  }
  return null;
}
