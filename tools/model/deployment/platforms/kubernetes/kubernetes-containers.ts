import type { Role } from '../../role.ts';
import { confPathOf } from '../docker/container-conf.ts';
import { isRocketMqImage, containerRelease, inferRoleFromNames } from '../image.ts';
import {
  type ConfigMaps,
  expandPodVariables,
  type PodTemplate,
  type ContainerEnvVariable,
  containerEnvVariables,
} from './kubernetes-pods.ts';
import {
  settingsAddedByScripts,
  podCommandWords,
  allPodContainers,
  type GeneratedConf,
  generatedConfOf,
  containerCommandWords,
} from './kubernetes-scripts.ts';
import { type MountedEntry, mountedEntries } from './kubernetes-volumes.ts';
import { roleOfConfigMapEntry } from './manifest-configuration.ts';
import { type ServerProgram, programInCommand, findProgramNameTypo } from '../program.ts';
import type { LocatedSetting } from '../workload.ts';
import type { YamlTree } from '../yaml-tree.ts';

/** The RocketMQ process of one container, across all pods that read the same configuration. */
export interface PodProcess {
  readonly role: Role;
  readonly container: YamlTree;
  /** The RocketMQ program that the container runs; null if the image or a script decides which program that is. */
  readonly program: ServerProgram | null;
  readonly words: readonly YamlTree[];
  readonly variables: readonly ContainerEnvVariable[];
  /** The mounted configuration that the process reads; null if it has none, or the manifests do not contain it. */
  readonly text: MountedEntry | null;
  /**
   * The configuration that a script in the pod generates; null if a configuration is mounted, or if no such script is
   * recognized.
   */
  readonly made: GeneratedConf | null;
  /** The settings that a wrapper script may add to `text`; null if the command is not a wrapper script. */
  readonly scripted: readonly LocatedSetting[] | null;
  readonly version: string | null;
  readonly replicas: number;
  /** The pod's name, if other pods of the set read a different configuration. */
  readonly pod: string | null;
}

/** The RocketMQ processes of a pod template, with one entry per container and distinct configuration. */
export function podProcessesOf(pods: PodTemplate, maps: ConfigMaps): PodProcess[] {
  const names = pods.podNames.length === 0 ? [null] : pods.podNames;
  return pods.spec.at('containers').items.flatMap((container) => {
    const runs = names.flatMap((name) => runOf(container, pods, name, maps) ?? []);
    const byText = [...Map.groupBy(runs, ({ text }) => text?.id ?? null).values()];
    return byText.flatMap(([first, ...others]) => {
      if (first === undefined) return [];
      return byText.length === 1
        ? [{ ...first, replicas: pods.replicas, pod: null }]
        : [{ ...first, replicas: 1 + others.length }];
    });
  });
}

function runOf(container: YamlTree, pods: PodTemplate, podName: string | null, maps: ConfigMaps): PodProcess | null {
  const image = container.at('image').text ?? '';
  const variables = containerEnvVariables(container, pods.resource, podName, maps);
  const words = containerCommandWords(container);
  const texts = words.map(({ text }) => text ?? '');
  const nodeRole = variables.find(({ name }) => name === 'NODE_ROLE')?.value ?? '';
  const program = programInCommand(texts) ?? programInCommand([nodeRole, ...texts]);
  const named = isRocketMqImage(image)
    ? inferRoleFromNames(image, container.at('name').text ?? '', pods.resource.name)
    : null;
  const role = program?.role ?? named;
  if (role === null) return null;
  const mounted = mountedEntries(container, pods, maps);
  const text = textRead(mounted, role, program, variables);
  const conf = text === null ? (program?.conf ?? null) : null;
  const made = conf === null ? null : generatedConfOf(pods, conf, textsOf(role, pods, maps));
  return {
    role,
    container,
    program,
    words,
    variables,
    text,
    made,
    scripted:
      program === null && words.length > 0 && findProgramNameTypo(texts) === null
        ? settingsAddedByScripts(texts, mounted, role, pods.replicas === 1 ? podName : null)
        : null,
    version: containerRelease(
      image,
      texts,
      container.at('volumeMounts').items.map((mount) => mount.at('mountPath').text ?? ''),
    ),
    replicas: 1,
    pod: podName,
  };
}

function textsOf(role: Role, pods: PodTemplate, maps: ConfigMaps): MountedEntry[] {
  const all = allPodContainers(pods).flatMap((container) => mountedEntries(container, pods, maps));
  const byId = new Map(all.map((text) => [text.id, text]));
  const texts = [...byId.values()].filter(({ name, entry }) => roleOfConfigMapEntry(name, entry) !== null);
  const commands = podCommandWords(pods).join(' ');
  // If the pod's commands mention exactly one mounted file, that file is the template, whichever role its name
  // suggests.
  const named = texts.filter(({ target }) => commands.includes(target));
  return named.length === 1 ? named : texts.filter(({ name, entry }) => roleOfConfigMapEntry(name, entry) === role);
}

/** The mounted file that `-c` names or, if the program is unknown, the only one that configures `role`. */
function textRead(
  texts: readonly MountedEntry[],
  role: Role,
  program: ServerProgram | null,
  variables: readonly ContainerEnvVariable[],
) {
  if (program === null) {
    const fitting = texts.filter(({ name, entry }) => roleOfConfigMapEntry(name, entry) === role);
    return fitting.length === 1 ? fitting[0]! : null;
  }
  const asked = confPathOf(program);
  const file = asked === null ? null : expandPodVariables(asked, variables);
  // Match a relative path by suffix, since only the image knows the working folder.
  const end = file === null || file.startsWith('/') ? null : file.replace(/^(\.\.?\/)*/, '/');
  return texts.find(({ target }) => target === file || (end !== null && target.endsWith(end))) ?? null;
}
