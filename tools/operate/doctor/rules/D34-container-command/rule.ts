import { type ConfFile, keysOfRole } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { startsNoProgram } from '../../../../model/deployment/platforms/idle.ts';
import { isApacheImage } from '../../../../model/deployment/platforms/image.ts';
import { programInCommand, findProgramNameTypo } from '../../../../model/deployment/platforms/program.ts';
import type { FileLocation, Workload } from '../../../../model/deployment/platforms/workload.ts';

const proof = 'no scenario runs containers';

function commandOf(workload: Workload, { files }: Deployment): Diagnostic[] {
  const { docker, command, name, pods } = workload;
  if (startsNoProgram(workload)) {
    const text = `container "${name}" has no command, and neither does its image`;
    const added = programFor(workload);
    const remedy = /\.ya?ml$/.test(workload.path) ? `Add command: ${added}` : `Add after the image name: ${added}`;
    return [diagnosticAtPlace('none', workload, text, remedy)];
  }
  if (command === null) return [];
  const typo = isApacheImage(docker?.image ?? pods?.image ?? '') ? findProgramNameTypo(command.words) : null;
  if (typo !== null) {
    const text = `container "${name}" is started with ${typo.written}, but its image has no such program`;
    return [diagnosticAtPlace('misspelt', command, text, `Use ${typo.meant}.`)];
  }
  const { others } = docker ?? programInCommand(command.words) ?? { others: [] };
  const ofJava = others.find((word) => /^-(D\w|X|server$)/.test(word));
  if (ofJava !== undefined) {
    const text = `container "${name}" has the JVM option ${ofJava} among the arguments of its RocketMQ command`;
    return [diagnosticAtPlace('option', command, text, `Move it to the environment: JAVA_OPT_EXT = ${ofJava}`)];
  }
  if (docker === undefined) return [];
  const dropped = docker.dropped.trim();
  // Dropping only a trailing & is harmless.
  if (/\w/.test(dropped)) {
    const text = `Docker Compose drops "${dropped}" from the command of ${name}`;
    return [diagnosticAtPlace('cut', command, text, `Use command: ${listOf(command.words, docker.dropped)}`)];
  }
  const conf = files.find(({ facts }) => facts.workload === workload);
  const isTooOld = conf?.release === 'old' && command.words.includes('--enable-proxy');
  return othersOf({ place: command, name, others: isTooOld ? ['--enable-proxy'] : docker.others }, conf);
}

interface Command {
  readonly place: FileLocation;
  readonly name: string;
  readonly others: readonly string[];
}

function othersOf({ place, name, others }: Command, conf: ConfFile | undefined): Diagnostic[] {
  const option = others.find((word) => /^--?[a-z]/i.test(word));
  if (option !== undefined)
    return [
      diagnosticAtPlace(
        'option',
        place,
        `container "${name}" is started with ${option}, an option that its program does not support`,
      ),
    ];
  return others.flatMap((word): Diagnostic[] => {
    const [, key = '', value = ''] = /^(\w+)=(.*)$/.exec(word) ?? [];
    if (conf === undefined || !Object.hasOwn(keysOfRole[conf.role], key) || conf.text(key) === value) return [];
    const text = `${word} in the command of ${name} has no effect: ${key} is ${conf.text(key) || 'empty'}`;
    return [diagnosticAtPlace('setting', place, text, `Set ${key} = ${value} in the file that -c names.`)];
  });
}

function startOf(conf: ConfFile): Diagnostic[] {
  const { start } = conf.facts;
  return start === undefined ? [] : othersOf({ place: start, ...start }, conf);
}

function programFor({ role, mounts }: Workload): string {
  const conf = mounts.find(({ target }) => (role === 'proxy' ? /\.json$/ : /\.(conf|properties)$/).test(target));
  const option = role === 'proxy' ? '-pc' : '-c';
  return `sh mq${role}${conf === undefined ? '' : ` ${option} ${conf.target}`}`;
}

/** Rewrites the command in list form, which Compose does not truncate. */
function listOf(words: readonly string[], dropped: string): string {
  // A folded YAML scalar (>) ends with a line break.
  const whole = (words.join(' ') + dropped).trimEnd();
  const needsShell = /&&|\|\||[|<>]/.test(dropped);
  return JSON.stringify(needsShell ? ['sh', '-c', whole] : whole.split(/\s+/)).replaceAll('","', '", "');
}

export const rule: Rule = {
  title: "A process's command has only options that its program accepts",
  cases: {
    none: {
      severity: 'error',
      harm: 'start',
      finds: 'a container of an Apache image without a command',
      consequence: 'No RocketMQ process runs, and the container exits immediately.',
      remedy: 'Specify the program: command: sh mqbroker -c, followed by the path of the configuration file.',
      reason: "Apache's images have no default command.",
      proof,
    },
    misspelt: {
      severity: 'error',
      harm: 'start',
      finds: "a program that Apache's images do not contain, such as mqnameserver",
      consequence: 'The container exits immediately because the program is not found.',
      remedy: 'The programs are mqnamesrv, mqbroker, mqcontroller and mqproxy.',
      reason: 'The images contain the same programs as the distribution.',
      proof,
    },
    cut: {
      severity: 'error',
      finds: 'a command string with a semicolon or another shell metacharacter outside quotes',
      consequence:
        'Docker Compose 2 silently drops the command from that character on, including the options after it.',
      remedy: 'Write the command as a list.',
      reason: 'Docker Compose splits a command string into words itself, without a shell.',
      proof,
      leadsTo: ['D31'],
    },
    option: {
      severity: 'error',
      harm: 'start',
      finds: 'an option that the program does not support',
      consequence: 'The program prints its usage and exits.',
      remedy:
        'Remove it. mqbroker takes -c, -n, and from 5.0 on --enable-proxy; mqnamesrv and mqcontroller take -c and -n.',
      reason: 'The programs reject unknown options.',
      proof,
    },
    setting: {
      severity: 'warning',
      harm: 'misled',
      finds: 'a setting after the options of mqbroker, such as autoCreateTopicEnable=false',
      consequence: 'The broker ignores it without a warning.',
      remedy: 'Move it to the configuration file.',
      reason: 'mqbroker reads settings only from its file, except for -n.',
      proof,
    },
  },
  check: (deployment) => [
    ...deployment.workloads.flatMap((workload) => commandOf(workload, deployment)),
    ...deployment.files.flatMap(startOf),
  ],
};
