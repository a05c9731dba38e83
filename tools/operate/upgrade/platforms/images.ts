import { SetupError } from '../../../base/errors.ts';
import { hasPatchedJars, type Target } from '../../../lab/targets/target.ts';
import { isApacheImageOrMirror } from '../../../model/deployment/platforms/image.ts';
import type { Workload } from '../../../model/deployment/platforms/workload.ts';
import type { DeployedServer } from '../site/server.ts';

/**
 * Matches the image of a release on Docker Hub under Apache's name or a former one, without a variant such as
 * `-alpine`.
 */
const published =
  /^((?:index\.)?docker\.io\/)?(?:(?:apache|apacherocketmq)\/rocketmq:\d+\.\d+\.\d+|rocketmqinc\/rocketmq(?::[\w.-]+)?)(?:@.*)?$/;

export const workloadImage = ({ pods, docker }: Workload) => pods?.image ?? docker?.image ?? '';

/**
 * The name by which `--image` refers to a container's image. A service that is built without an image name uses its
 * service name.
 */
export const imageKeyOf = (workload: Workload) => workloadImage(workload) || workload.name;

/** Apache's image of a release; null for a build that names no release. */
export function apacheImageOf({ rocketmq }: Target): string | null {
  return rocketmq === null ? null : `apache/rocketmq:${rocketmq}`;
}

/**
 * Returns the image that a container runs after the upgrade; null if that is unknown. The tags of any registry or
 * repository other than Apache's cannot be derived from the old tag, and Apache's images have no patches.
 */
export function newImageOf({ container, newImage }: DeployedServer, to: Target): string | null {
  const match = published.exec(workloadImage(container!.workload));
  const isDerivable = match !== null && to.rocketmq !== null && !hasPatchedJars(to);
  return newImage ?? (isDerivable ? `${match[1] ?? ''}${apacheImageOf(to)}` : null);
}

/** Returns an image with Apache's folder layout for a container that runs `mqadmin`; null if none is known. */
export function adminImageOf(server: DeployedServer, to: Target): string | null {
  const newImage = newImageOf(server, to);
  return newImage !== null && (isApacheImageOrMirror(newImage) || to.rocketmq === null) ? newImage : apacheImageOf(to);
}

/**
 * Applies the values of `--image`, each of which maps an old image to its replacement. Throws `SetupError` if no server
 * runs one of the old images.
 */
export function withNewImages(
  servers: readonly DeployedServer[],
  images: ReadonlyMap<string, string>,
): DeployedServer[] {
  const used = new Set(servers.flatMap(({ container }) => (container === null ? [] : imageKeyOf(container.workload))));
  for (const [old, next] of images) {
    const known = used.size === 0 ? 'Your files have no containers.' : `Their images: ${[...used].join(', ')}.`;
    if (!used.has(old)) throw new SetupError(`--image ${old}=${next}: no server runs ${old}. ${known}`);
    if (!/^[a-z\d][\w./:@-]*$/i.test(next))
      throw new SetupError(`--image ${old}=${next}: expected an image such as example.com/rocketmq:5.3.3 after "=".`);
  }
  return servers.map((server) => {
    const newImage = server.container === null ? undefined : images.get(imageKeyOf(server.container.workload));
    return newImage === undefined ? server : { ...server, newImage };
  });
}
