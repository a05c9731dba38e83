import type { Container } from './container.ts';
import { isApacheImage, isApacheImageOrMirror, isRocketMqImage, inferRoleFromNames } from '../image.ts';
import { hasUnresolvedArguments, type ServerProgram, programInCommand, findProgramNameTypo } from '../program.ts';
import { userHomeIn } from '../jvm-options.ts';

export interface ContainerProgram extends ServerProgram {
  /**
   * Whether the program and its arguments are known. False if the command is built into the image, or if its arguments
   * are known only at run time.
   */
  readonly isKnown: boolean;
  /** True if neither the container nor its image has a command. */
  readonly isIdle?: boolean;
}

export function programInContainer(container: Container): ContainerProgram | null {
  const { command, image, name, names, environment } = container;
  const words = command?.words ?? [];
  const program =
    programInCommand(words) ?? programInCommand([environment.find(({ key }) => key === 'NODE_ROLE')?.value ?? '']);
  if (program !== null) return { ...program, isKnown: program.conf !== null || !hasUnresolvedArguments(program) };
  const typo = isApacheImage(image) ? findProgramNameTypo(words) : null;
  if (typo !== null)
    return { ...programInCommand(words.map((word) => word.replace(typo.written, typo.meant)))!, isKnown: true };
  if (isApacheImage(image) && words.length === 0) {
    const targets = container.mounts.map(({ target }) => target);
    const role = inferRoleFromNames(name, ...names, ...targets) ?? 'broker';
    return { role, conf: null, namesrvAddr: null, withProxy: false, others: [], isKnown: true, isIdle: true };
  }
  if (
    !isRocketMqImage(image) ||
    (isApacheImageOrMirror(image) && words.length > 0) ||
    /\bjava\b|\.jar\b/.test(words.join(' '))
  )
    return null;
  // For a custom image, infer the role from the name of the image or the service.
  const role = inferRoleFromNames(image, name, ...names);
  return role === null ? null : { role, conf: null, namesrvAddr: null, others: [], isKnown: false, withProxy: false };
}

/** The process's home folder: `-Duser.home` if set, else that of the container's user; null if unknown. */
export function containerHomeFolder({ image, user, environment }: Container): string | null {
  const declared = userHomeIn(environment);
  if (declared !== undefined) return declared;
  if (!isApacheImageOrMirror(image)) return null;
  if (user === null) return '/home/rocketmq';
  return /^(root|0)(:|$)/.test(user) ? '/root' : null;
}
