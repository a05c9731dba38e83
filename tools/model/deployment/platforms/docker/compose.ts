import { containerFromComposeService } from './compose-container.ts';
import { readComposeProjects } from './compose-project.ts';
import type { Container } from './container.ts';
import { readContainers } from './container-found.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import type { ReaderResult, SourceText } from '../workload.ts';

const rocketMqPattern = /rocketmq|rmq|mqbroker|mqnamesrv|mqcontroller|mqproxy/i;

export const composeReader: SourceReader = {
  // An override file may not mention RocketMQ at all, so also accept files by name.
  accepts: (name, text) =>
    /\.ya?ml$/i.test(name) &&
    !/^apiVersion:/m.test(text) &&
    /^(services|include)\s*:/m.test(text) &&
    (rocketMqPattern.test(text) || /compose/i.test(name)),
  read(files, around) {
    const { networks, leftOut } = readContainersByProject(files, around);
    return mergeReaderResults(
      networks.map((containers) => readContainers(containers, around)),
      leftOut,
    );
  },
};

/** The containers of the files, grouped by project. Containers of one project can reach each other. */
export function readContainersByProject(files: readonly SourceText[], around: FileAccess) {
  const { projects, leftOut } = readComposeProjects(files, around);
  const networks = projects.map((project): Container[] =>
    project.services.map((service) => containerFromComposeService(service, project, around)),
  );
  return { networks, leftOut };
}

export function mergeReaderResults(
  found: readonly ReaderResult[],
  leftOut: ReaderResult['leftOut'] = [],
): ReaderResult {
  return {
    confs: found.flatMap(({ confs }) => confs),
    workloads: found.flatMap(({ workloads }) => workloads),
    starts: found.flatMap(({ starts = [] }) => starts),
    scripts: found.flatMap(({ scripts = [] }) => scripts),
    leftOut: [...leftOut, ...found.flatMap((part) => part.leftOut)],
  };
}
