// Allow lists for the text that a runbook may quote from the user's scripts and manifests. Secrets take too many forms
// to be listed, so anything that is not known to be harmless is omitted.

import { mentionsSecret } from '../../../base/secrets.ts';

const place = String.raw`(?:\.{0,2}/|~/|bin/|conf/|\$\{?\w+\}?(?=/|$))[\w./%{}$-]*|[\w.-]+\.(?:conf|properties|log|out)`;
const address = String.raw`[\w.-]+:\d{1,5}|\d+(?:\.\d+){3}`;
const shell = String.raw`export|exec|nohup|setsid|sudo|env|cd|(?:ba)?sh|docker|run|-[dit]+|--rm|-c|-|[12]?>{0,2}(?:/[\w./-]+)?|\\|r[ow]|[zZ]`;
const program = String.raw`mq(?:broker|namesrv|controller|proxy|shutdown)|broker|namesrv|controller|-n|-pc|--enable-proxy`;
const key = String.raw`Exec\w+|Environment|ROCKETMQ_HOME|(?:image|command|entrypoint|args|volumes|value|target|replicas|allowRestart|persistentVolumeClaimRetentionPolicy|whenScaled|whenDeleted|working_dir|workingDir|updateStrategy|type):|Retain|Delete|:`;
const plainWord = new RegExp(String.raw`^[[{]*(?:${[place, address, shell, program, key].join('|')})[\]}]*$`);

/** Matches an option that names a container, a network, a mount or a port. */
const namingOption = /(?<![\w-])(?:(?:name:|--name|--net|--network|--restart|--volume|-v)[ =][\w./:$-]+|-p \d+:\d+)/g;

/** Separates the words of a line of shell, systemd or YAML. */
export const wordSeparator = /([\s=;,"'&|]+)/;

/** Whether a text has only syntax, RocketMQ's own programs and options, paths and addresses. */
export function isSafeToQuote(text: string): boolean {
  return text
    .replaceAll(namingOption, '')
    .split(wordSeparator)
    .filter((_, i) => i % 2 === 0)
    .flatMap((word) => word.split(/:(?=[/$]|r[ow]\b|[zZ]\b)|(?<=\/.*):$/))
    .every((word) => plainWord.test(word));
}

const plainOption =
  /^-(?:server|-add-(?:opens|exports)[= ][\w.]+\/[\w.]+=[\w.,-]+|X(?:m[snx]|ss)\w+|XX:[+-]?\w+(?:=[\w./%-]+)?|D(?:user\.\w+|file\.encoding|java\.net\.\w+|rocketmq\.log[\w.]*|tls\.[\w.]+)=[\w./:+-]*)$/;

/**
 * Whether a Java option only sets memory, the garbage collector, the locale, access to modules, a log folder, or a TLS
 * setting other than a password.
 */
export function isSafeJavaOption(option: string): boolean {
  return plainOption.test(option) && !mentionsSecret(option);
}

/** Whether the value of an environment variable is safe to quote in a runbook. */
export function isSafeVariable(name: string, value: string): boolean {
  if (mentionsSecret(`${name}=${value}`)) return false;
  if (/^(?:JAVA_OPT|HEAP_OPT)/.test(name))
    return value.split(/\s+/).every((option) => option === '' || isSafeJavaOption(option));
  if (/^(?:COMPOSE_\w+|DOCKER_(?:HOST|CONTEXT)|NAMESRV_ADDR|TZ|LANG|[UG]ID|\w*(?:TAG|VERSION|IMAGE|PORT))$/.test(name))
    return true;
  // Only lower-case paths are allowed: a Base64 key can begin with a slash, but is very unlikely to be all lower case.
  return /^(?:|true|false|\d+(?:\.\d+){2,3}|\.{0,2}\/[a-z\d ./_-]*|\$\{?\w+\}?)$/.test(value);
}
