import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import type { AcceptableRisk } from '../guarantees/acceptance.ts';
import { installationOf, type HostLaunch, startFolderOf } from './launch.ts';
import {
  command,
  manualWorkPart,
  type InstructionPart,
  textPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { FileLocation } from '../../../model/deployment/platforms/workload.ts';
import type { Platform, PlatformContext } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { hostPlatform, hostServer } from './host.ts';
import { isWindowsScript } from '../../../model/deployment/platforms/shell/script-text.ts';
import { shutdownInstruction } from '../../../lab/upgrade/instructions/operations.ts';
import { withSharedRelease } from './file-edits.ts';

export function scriptPlatform(server: DeployedServer, launch: HostLaunch, context: PlatformContext): Platform {
  const base = hostPlatform(server, launch, context);
  const setsHome = installationOf(launch).variables.has('ROCKETMQ_HOME');
  const folder = startFolderOf(server, launch);
  const run = (isSwitched: boolean) => {
    const home = base.home(isSwitched);
    // If the script does not set `ROCKETMQ_HOME`, it would run whichever release the login shell points to.
    return startByScript(server, launch.start, setsHome || home === null ? {} : { ROCKETMQ_HOME: home }, folder);
  };
  const platform: Platform = {
    ...base,
    stop: ({ isSwitched }) =>
      shutdownInstruction(hostServer(server, context), path.posix.join(base.home(isSwitched) ?? '', 'bin/mqshutdown')),
    start: ({ isSwitched }) => run(isSwitched).parts,
    questions: [...base.questions, ...run(false).questions],
  };
  return withSharedRelease(platform, base.sharing);
}

/**
 * Returns the commands that run the user's script for this server only. If the script also starts other servers, a copy
 * without their lines is run, so that every variable, limit and option still applies.
 * @param folder the script's folder on its host; null if unknown
 */
export function startByScript(
  server: DeployedServer,
  start: FileLocation,
  env: Record<string, string>,
  folder: string | null = null,
): { parts: InstructionPart[]; questions: AcceptableRisk[] } {
  const text = server.sources.get(start.path) ?? '';
  const others = isWindowsScript(start.path) ? t`it is not a POSIX shell script` : otherStarts(text, start.line);
  if (typeof others === 'string')
    return {
      parts: [
        manualWorkPart(
          'start',
          t`Run the command at ${start.path}:${start.line} as you usually do, without starting any other server.`,
          server.file.path,
        ),
      ],
      questions: [
        {
          name: 'shared-script',
          text: t`How do you start a single server with ${start.path}? No command is given for it, because ${others}.`,
        },
      ],
    };
  const place = folder === null ? { beside: start.path } : { folder };
  const shell = /^#!\s*\S*\/(?:env\s+)?(\w*sh)\b/.exec(text)?.[1] ?? 'bash';
  const flags = /^#!\s*\S*sh\s+(-\w+)/.exec(text)?.slice(1) ?? [];
  const run = (name: string) =>
    command(server.machine, [shell, ...flags, name], { ...place, ...(Object.keys(env).length > 0 && { env }) });
  const scriptPath = `./${path.basename(start.path)}`;
  if (others.length === 0) return { parts: [run(scriptPath)], questions: [] };
  const copy = `./start-only-${server.name.replaceAll(/[^\w.-]+/g, '-')}.sh`;
  const blanking = others.flatMap(({ first, last }) => ['-e', `${first === last ? first : `${first},${last}`}s/.*/:/`]);
  const parts = [
    textPart(t`${path.basename(start.path)} starts other servers too, so run a copy without their lines.`),
    command(server.machine, ['sed', ...blanking, scriptPath], { ...place, output: copy }),
    run(copy),
  ];
  return { parts, questions: [] };
}

/** A shell statement: a line of the script together with its continuation lines. */
interface Statement {
  readonly first: number;
  readonly last: number;
  readonly text: string;
}

const program = /\bmq(?:broker|namesrv|controller|proxy)\b/g;
const container = /\b(?:docker|podman|nerdctl)(?: container)? run\b/g;
const inBackground = /(?<!&)&\s*["']?\s*(?:#.*)?$/;

/**
 * Returns the statements that start something other than the server at `line`, or the reason why the script cannot be
 * run for that server alone.
 */
function otherStarts(script: string, line: number): Statement[] | string {
  const statements = statementsOf(script);
  const statement = statements.find(({ first, last }) => first <= line && line <= last);
  const has = (pattern: RegExp, among = statements) => among.some(({ text }) => pattern.test(text));
  const startsIn = ({ text }: Statement) => (text.match(container) ?? text.match(program) ?? []).length;
  if (has(/\$\{?[1-9@*]|(?:^|[\s;])(?:case|for|while|until|function|ssh|getopts)\s|\w\s*\(\)/))
    return t`it has arguments, loops, functions or ssh`;
  if (statement === undefined || startsIn(statement) !== 1) return t`one line starts several servers`;
  const isDetached = statement.text.search(container) === -1 ? inBackground : /\s(?:-[a-z]*d[a-z]*|--detach)\b/;
  if (!isDetached.test(statement.text)) return t`it stays in the foreground, so another program probably runs it`;
  const others = statements.filter(
    (otherStatement) =>
      otherStatement !== statement && (startsIn(otherStatement) > 0 || inBackground.test(otherStatement.text)),
  );
  const isEntangled =
    has(/(?:^|[\s;])(?:if|then|else|fi)\b|[;|(){}]\s|<</, others) || has(/mqshutdown|kill|\b(?:rm|stop)\s/);
  return others.length > 0 && isEntangled ? t`it also stops, removes or conditionally starts other things` : others;
}

function statementsOf(script: string): Statement[] {
  const statements: Statement[] = [];
  for (const [i, text] of script.split('\n').entries()) {
    const previous = statements.at(-1);
    if (previous?.last === i && previous.text.endsWith('\\'))
      statements[statements.length - 1] = { ...previous, last: i + 1, text: previous.text.slice(0, -1) + text };
    else if (!/^\s*#/.test(text)) statements.push({ first: i + 1, last: i + 1, text });
  }
  return statements;
}
