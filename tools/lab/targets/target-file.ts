import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { nearest } from '../../../reference-impl/config/nearest.ts';
import { releases } from '../../../reference-impl/base/release.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { targetProfiles } from '../settings/profile.ts';
import { type Role, roles } from '../settings/role.ts';
import { mapping, optional, settings, text, version } from '../../base/input/settings-file.ts';
import { readErrorText } from '../../base/input/input-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { allCapabilities } from './capabilities.ts';
import { abilities } from './target.ts';

/** Of a target file that does not say which version it starts. */
export const noVersion = 'unknown version';

/** What command lines and environment may name in braces. */
export const placeholders = ['config', 'folder', 'here', 'hosts', 'dials'] as const;
export type Placeholder = (typeof placeholders)[number];
export const inBraces = /\{(\w+)\}/g;

/** Reads a target file; `docs/targets.md` has its keys. Throws `SetupError` that names each mistake with line and key. */
export function readTargetFile(file: string) {
  return readYaml(file, targetFile(path.dirname(file)), file);
}

export type TargetFile = ReturnType<typeof readTargetFile>;

/** Text of a command line or a variable. */
const filled = z.union([z.string(), z.number(), z.boolean()]).transform((value, context) => {
  for (const [braces, name] of String(value).matchAll(inBraces)) {
    if (placeholders.some((placeholder) => placeholder === name)) continue;
    context.addIssue(`${braces} is unknown; valid values are {${placeholders.join('}, {')}}`);
  }
  return String(value);
});
const commandLine = optional(z.array(filled), []);
const texts = z.array(z.union([z.string(), z.number()]).transform(String));

/** Names that other targets may have: in reports and in the cache of the matrix it would stand for them. */
const reserved = /^(reference|apache|dist):/;
const ownName = text.refine((name) => !reserved.test(name), {
  error: ({ input }) => `another target is called ${String(input)}: choose a different name`,
});

const pattern = text.transform((written, context) => {
  try {
    return new RegExp(written);
  } catch (thrown) {
    context.addIssue(errorText(thrown));
    return z.NEVER;
  }
});

const ability = z.enum(abilities, {
  error: ({ input }) => `"${String(input)}" is unknown; valid values are ${abilities.join(', ')}`,
});

const capability = z.enum(allCapabilities, {
  error: ({ input }) => `"${String(input)}" is unknown; valid values are ${allCapabilities.join(', ')}`,
});

/** Tags of features, with or without @, each with a reason. */
const lacks = settings.transform((written, context) => {
  const tagged = Object.entries(written).map(([tag, reason]) => [`@${tag.replace(/^@/, '')}`, String(reason)] as const);
  const known = tagged.length === 0 ? [] : tagsOfFeatures();
  for (const [i, [tag]] of tagged.entries()) {
    if (known.includes(tag)) continue;
    const near = nearest(tag, known);
    const hint = near === undefined ? '' : `: did you mean ${near}?`;
    context.addIssue({
      code: 'custom',
      path: [Object.keys(written)[i]!],
      message: `no feature has the tag ${tag}${hint}`,
    });
  }
  return Object.fromEntries(tagged);
});

function tagsOfFeatures(): string[] {
  const folder = path.join(projectRoot, 'features');
  const lines = globSync('**/*.feature', { cwd: folder }).flatMap((file) =>
    readFileSync(path.join(folder, file), 'utf8').split('\n'),
  );
  return lines.flatMap((line) => (line.trimStart().startsWith('@') ? line.trim().split(/\s+/) : []));
}

const accountFile = z.object({ accessKey: text, secretKey: text });

/** @param here folder of the file, from which paths in it count */
function targetFile(here: string) {
  const template = text.transform((name, context) => {
    const file = path.resolve(here, name);
    try {
      return readFileSync(file, 'utf8');
    } catch (thrown) {
      context.addIssue(`cannot read ${file}: ${readErrorText(thrown)}`);
      return z.NEVER;
    }
  });
  // In a file of its own, a secret need not be where the target file is kept.
  const account = text.transform((name) => readYaml(path.resolve(here, name), accountFile, name));
  return z
    .strictObject({
      name: ownName,
      release: z.enum(releases),
      version: optional(text, noVersion),
      /** Release of RocketMQ that it is or was made from. */
      rocketmq: optional(version.nullable(), null),
      profile: optional(z.enum(targetProfiles), 'tuned'),
      /** Whom clients sign as: a file like the tools.yml of mqadmin. */
      account: optional(account.nullable(), null),
      commands: mapping({ namesrv: commandLine, controller: commandLine, broker: commandLine }),
      environment: optional(z.record(z.string(), filled), {}),
      config: mapping({
        /** Key to the name that the target gives it. */
        rename: settings,
        /** Keys that it is not given. */
        drop: optional(texts, []),
        /** Keys of its own. */
        set: settings,
        /** Text of a file with `{{key}}` in it; a role without one gets a properties file. */
        templates: mapping({
          namesrv: template.nullish(),
          controller: template.nullish(),
          broker: template.nullish(),
        }),
      }),
      ready: mapping({
        output: optional(pattern.nullable(), null),
        probe: optional(z.enum(['answer', 'connect']), 'answer'),
      }),
      stop: mapping({
        signal: optional(z.enum(['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP']), 'SIGTERM'),
        reaches: optional(z.enum(['first', 'all']), 'first'),
      }),
      /** Absent: everything that it has commands for. A key with nothing behind it: nothing. */
      supports: z
        .array(ability)
        .nullable()
        .transform((listed) => listed ?? [])
        .optional(),
      lacks,
      /** Absent: those of RocketMQ if the file has `rocketmq`, otherwise none. */
      capabilities: z
        .array(capability)
        .nullable()
        .transform((listed) => listed ?? [])
        .optional(),
    })
    .superRefine(({ commands, environment, supports = [] }, context) => {
      const refuse = (key: string, message: string) => context.addIssue({ code: 'custom', path: [key], message });
      const idle = roles.find((role) => supports.includes(role) && commands[role].length === 0);
      if (idle !== undefined) refuse('supports', `${idle} has no command`);
      for (const placeholder of ['dials', 'hosts'] as const) {
        const told = toldOf(placeholder, commands, environment);
        if (told.length === 1 && diallers(commands).length === 2)
          refuse(
            'commands',
            `{${placeholder}} is passed only to the ${told[0]}: pass it to both controllers and brokers`,
          );
      }
    });
}

type Commands = Readonly<Record<Role, readonly string[]>>;

const diallers = (commands: Commands) =>
  (['controller', 'broker'] as const).filter((role) => commands[role].length > 0);

/** Roles that connect to others and are told how by this placeholder. One that bypasses the lab would make cuts look proved. */
export function toldOf(placeholder: Placeholder, commands: Commands, environment: Readonly<Record<string, string>>) {
  const variables = Object.values(environment);
  return diallers(commands).filter((role) =>
    [...commands[role], ...variables].some((word) => word.includes(`{${placeholder}}`)),
  );
}
