// What a runbook may repeat of the user's scripts and manifests. Nobody can list every form of a secret, so these are lists of what is
// known to be harmless. Everything else is left out.

import { mentionsSecret } from '../../../base/secrets.ts';

const place = String.raw`(?:\.{0,2}/|~/|bin/|conf/|\$\{?\w+\}?(?=/|$))[\w./%{}$-]*|[\w.-]+\.(?:conf|properties|log|out)`;
const address = String.raw`[\w.-]+:\d{1,5}|\d+(?:\.\d+){3}`;
const shell = String.raw`export|exec|nohup|setsid|sudo|env|cd|(?:ba)?sh|docker|run|-[dit]+|--rm|-c|-|[12]?>{0,2}(?:/[\w./-]+)?|\\|r[ow]|[zZ]`;
const program = String.raw`mq(?:broker|namesrv|controller|proxy|shutdown)|broker|namesrv|controller|-n|-pc|--enable-proxy`;
const key = String.raw`Exec\w+|Environment|ROCKETMQ_HOME|(?:image|command|entrypoint|args|volumes|value|target|replicas|allowRestart|persistentVolumeClaimRetentionPolicy|whenScaled|whenDeleted):|Retain|Delete|:`;
const plainWord = new RegExp(String.raw`^[[{]*(?:${[place, address, shell, program, key].join('|')})[\]}]*$`);

/** Names a container, its network, a mount or a port. */
const namingOption = /(?<![\w-])(?:(?:name:|--name|--net|--network|--restart|--volume|-v)[ =][\w./:$-]+|-p \d+:\d+)/g;

/** Separates the words of a line of shell, systemd or YAML. */
export const wordSeparator = /([\s=;,"'&|]+)/;

/** Whether a text has only syntax, RocketMQ's own programs and options, paths and addresses. */
export function isPlainText(text: string): boolean {
  return text
    .replaceAll(namingOption, '')
    .split(wordSeparator)
    .filter((_, i) => i % 2 === 0)
    .flatMap((word) => word.split(/:(?=[/$]|r[ow]\b|[zZ]\b)|(?<=\/.*):$/))
    .every((word) => plainWord.test(word));
}

const plainOption =
  /^-(?:server|X(?:m[snx]|ss)\w+|XX:[+-]?\w+(?:=[\w./%-]+)?|D(?:user\.\w+|file\.encoding|java\.net\.\w+|rocketmq\.log[\w.]*|tls\.[\w.]+)=[\w./:+-]*)$/;

/** Whether an option of Java sets memory, the collector, the locale, a log folder, or a TLS setting other than a password. */
export function isPlainJavaOption(option: string): boolean {
  return plainOption.test(option) && !mentionsSecret(option);
}

/** Whether the value of an environment variable may be repeated. */
export function isPlainVariable(name: string, value: string): boolean {
  if (mentionsSecret(`${name}=${value}`)) return false;
  if (/^(?:JAVA_OPT|HEAP_OPT)/.test(name))
    return value.split(/\s+/).every((one) => one === '' || isPlainJavaOption(one));
  if (/^(?:COMPOSE_\w+|DOCKER_(?:HOST|CONTEXT)|NAMESRV_ADDR|TZ|LANG|[UG]ID|\w*(?:TAG|VERSION|IMAGE|PORT))$/.test(name))
    return true;
  // A Base64 key can begin with a slash, but hardly consists of small letters.
  return /^(?:|true|false|\d+(?:\.\d+){2,3}|\.{0,2}\/[a-z\d ./_-]*|\$\{?\w+\}?)$/.test(value);
}
