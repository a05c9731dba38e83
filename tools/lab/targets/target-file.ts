import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { findClosestWord } from '../../../reference-impl/config/nearest.ts';
import { releases } from '../../../reference-impl/base/release.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { targetProfiles } from '../settings/profile.ts';
import { type Role, roles } from '../settings/role.ts';
import {
  strictMappingSchema,
  optionalWithDefault,
  settingsSchema,
  textSchema,
  versionSchema,
} from '../../base/input/settings-file.ts';
import { readErrorText } from '../../base/input/input-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { allCapabilities } from './capabilities.ts';
import { targetAbilities } from './target.ts';

export const unknownVersion = 'unknown version';

export const placeholders = ['config', 'folder', 'here', 'hosts', 'dials'] as const;
export type Placeholder = (typeof placeholders)[number];
export const placeholderPattern = /\{(\w+)\}/g;

/**
 * Reads a target file, whose keys are described in `configs/targets/wrapped-reference.yaml`. Throws `SetupError` with
 * the line and key of each error.
 */
export function readTargetFile(file: string) {
  return readYaml(file, targetFileSchema(path.dirname(file)), file);
}

export type TargetFile = ReturnType<typeof readTargetFile>;

/**
 * The schema of a command-line argument or an environment variable's value, either of which may contain placeholders.
 */
const textWithPlaceholders = z.union([z.string(), z.number(), z.boolean()]).transform((value, context) => {
  for (const [braces, name] of String(value).matchAll(placeholderPattern)) {
    if (placeholders.some((placeholder) => placeholder === name)) continue;
    context.addIssue(`${braces} is unknown; valid values are {${placeholders.join('}, {')}}`);
  }
  return String(value);
});
const commandLine = optionalWithDefault(z.array(textWithPlaceholders), []);
const texts = z.array(z.union([z.string(), z.number()]).transform(String));

/**
 * The name prefixes of built-in targets. A target file with such a name would be confused with them in reports and in
 * the matrix cache.
 */
const reserved = /^(reference|apache|dist):/;
const ownName = textSchema.refine((name) => !reserved.test(name), {
  error: ({ input }) => `another target is called ${String(input)}: choose a different name`,
});

const pattern = textSchema.transform((written, context) => {
  try {
    return new RegExp(written);
  } catch (thrown) {
    context.addIssue(errorText(thrown));
    return z.NEVER;
  }
});

const ability = z.enum(targetAbilities, {
  error: ({ input }) => `"${String(input)}" is unknown; valid values are ${targetAbilities.join(', ')}`,
});

const capability = z.enum(allCapabilities, {
  error: ({ input }) => `"${String(input)}" is unknown; valid values are ${allCapabilities.join(', ')}`,
});

/** Maps feature tags, with or without @, to the reason why they are unsupported. */
const lacks = settingsSchema.transform((written, context) => {
  const tagged = Object.entries(written).map(([tag, reason]) => [`@${tag.replace(/^@/, '')}`, String(reason)] as const);
  const known = tagged.length === 0 ? [] : tagsOfFeatures();
  for (const [i, [tag]] of tagged.entries()) {
    if (known.includes(tag)) continue;
    const near = findClosestWord(tag, known);
    const hint = near === undefined ? '' : `: did you mean ${near}?`;
    context.addIssue({
      code: 'custom',
      path: [Object.keys(written)[i]!],
      message: `no feature has the tag ${tag}${hint}`,
    });
  }
  return Object.fromEntries(tagged);
});

/** Returns all tags in the feature files, including the tags in table rows. */
function tagsOfFeatures(): string[] {
  const folder = path.join(projectRoot, 'features');
  const lines = globSync('**/*.feature', { cwd: folder }).flatMap((file) =>
    readFileSync(path.join(folder, file), 'utf8').split('\n'),
  );
  return lines.flatMap((line) => (/^\s*[@|]/.test(line) ? (line.match(/@[^\s|]+/g) ?? []) : []));
}

const accountFile = z.object({ accessKey: textSchema, secretKey: textSchema });

/**
 * Returns the schema of a target file.
 * @param targetFolder the folder of the target file, against which its paths are resolved
 */
export function targetFileSchema(targetFolder: string) {
  const template = textSchema.transform((name, context) => {
    const file = path.resolve(targetFolder, name);
    try {
      return readFileSync(file, 'utf8');
    } catch (thrown) {
      context.addIssue(`cannot read ${file}: ${readErrorText(thrown)}`);
      return z.NEVER;
    }
  });
  // The account is in a separate file, so that the secret need not be stored with the target file.
  const account = textSchema.transform((name) => readYaml(path.resolve(targetFolder, name), accountFile, name));
  return z
    .strictObject({
      name: ownName,
      release: z.enum(releases),
      version: optionalWithDefault(textSchema, unknownVersion),
      /** The RocketMQ release that the target runs or is derived from. */
      rocketmq: optionalWithDefault(versionSchema.nullable(), null),
      profile: optionalWithDefault(z.enum(targetProfiles), 'tuned'),
      /** The account that clients sign with, in a file like mqadmin's tools.yml. */
      account: optionalWithDefault(account.nullable(), null),
      commands: strictMappingSchema({ namesrv: commandLine, controller: commandLine, broker: commandLine }),
      environment: optionalWithDefault(z.record(z.string(), textWithPlaceholders), {}),
      config: strictMappingSchema({
        /** Maps a RocketMQ key to the target's name for it. */
        rename: settingsSchema,
        drop: optionalWithDefault(texts, []),
        /** Additional keys that are specific to the target. */
        set: settingsSchema,
        /** Configuration templates with `{{key}}` placeholders. A role without a template gets a properties file. */
        templates: strictMappingSchema({
          namesrv: template.nullish(),
          controller: template.nullish(),
          broker: template.nullish(),
        }),
      }),
      /** With `open`, the servers may listen on any address. */
      network: optionalWithDefault(z.enum(['loopback', 'open']), 'loopback'),
      ready: strictMappingSchema({
        output: optionalWithDefault(pattern.nullable(), null),
        probe: optionalWithDefault(z.enum(['answer', 'connect']), 'answer'),
      }),
      stop: strictMappingSchema({
        signal: optionalWithDefault(z.enum(['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP']), 'SIGTERM'),
        reaches: optionalWithDefault(z.enum(['first', 'all']), 'first'),
      }),
      /**
       * The abilities that the target supports. If absent, everything that has a command is supported. An empty value
       * means that nothing is.
       */
      supports: z
        .array(ability)
        .nullable()
        .transform((listed) => listed ?? [])
        .optional(),
      lacks,
      /**
       * The capabilities that the target declares. If absent, it has RocketMQ's capabilities if the file sets
       * `rocketmq`, and otherwise none.
       */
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
        const rolesWithPlaceholder = rolesUsingPlaceholder(placeholder, commands, environment);
        if (rolesWithPlaceholder.length === 1 && diallers(commands).length === 2)
          refuse(
            'commands',
            `{${placeholder}} is passed only to the ${rolesWithPlaceholder[0]}: pass it to both controllers and brokers`,
          );
      }
    });
}

type Commands = Readonly<Record<Role, readonly string[]>>;

const diallers = (commands: Commands) =>
  (['controller', 'broker'] as const).filter((role) => commands[role].length > 0);

/**
 * Returns the roles that open connections to other servers and are passed this placeholder. A role without the
 * placeholder would bypass the lab's proxies, and a link fault would wrongly appear to be in effect.
 */
export function rolesUsingPlaceholder(
  placeholder: Placeholder,
  commands: Commands,
  environment: Readonly<Record<string, string>>,
) {
  const variables = Object.values(environment);
  return diallers(commands).filter((role) =>
    [...commands[role], ...variables].some((word) => word.includes(`{${placeholder}}`)),
  );
}
