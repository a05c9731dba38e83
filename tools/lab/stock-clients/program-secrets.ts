import { isSecretKey, mask, maskLogLine } from '../../base/secrets.ts';

/** The minimum length of a secret that is masked. Shorter values, such as `1` or `yes`, occur in ordinary text. */
const lengthMin = 4;
const value = String.raw`(?:"([^"]*)"|'([^']*)'|([^\s"';&]+))`;
/**
 * Matches a named value, such as `--password X`, `--db.password=X`, `-Dtoken=X`, `DB_PASS=X` or `?password=X`.
 * Lookaheads let matches overlap.
 */
const namedValue = new RegExp(String.raw`(?<![\w.-])(-[\w.-]+(?=\s)|[\w.-]+(?==))(?=(?:=|\s+)${value})`, 'g');
/** Each pattern captures a password that has no name. */
const unnamed = [
  /\w:(?!\/\/)([^\s:"']+)@[\w[]/g, // mysql://user:X@host, user:X@tcp(host)
  /:\/\/[^\s/:@]*:([^\s/]+)@/g, // redis://:X@host
  /jdbc:oracle:\w+:\w+\/(\S+)@/g,
  /(?<!\S)(?:-[a-zA-Z]*u[ =]|-u|--user[ =]|--auth[ =])["']?[^\s:]+:([^\s"']+)/g,
  /(?<!\S)(?:-[a-zA-Z]*b|--cookie) (?:"[^"=]+=([^"]+)|'[^'=]+=([^']+)|[\w.-]+=(\S+))/g,
  /(?<!\S)-p ?["']?(?![\d:]+(?!\S))([^\s"']+)/g, // but not a port
];
const jsonMember = /"([\w.-]+)"\s*:\s*"([^"]*)"/g;
/** Matches a password that follows its name after a space, or in an XML element. */
const looseValue = /(\b(?:password|passwd|passphrase|secret)(?: is)?[ >])[^\s<]+/gi;
const secretName = /pass(?:phrase)?$|(?:api|access|private)[_.-]?key|(?<![a-z])(?:sk|pw|key|auth)$/i;

const namesSecret = (name: string) => (isSecretKey(name) || secretName.test(name)) && !/^(?:OLD)?PWD$/.test(name);

function secretsIn(text: string): string[] {
  const named = [...text.matchAll(namedValue), ...text.matchAll(jsonMember)]
    .filter(([, name]) => namesSecret(name!))
    .map((match) => match.slice(2));
  const ofAccounts = unnamed.flatMap((pattern) => Array.from(text.matchAll(pattern))).map((match) => match.slice(1));
  return [...named, ...ofAccounts].map((groups) => groups.join(''));
}

/**
 * Returns a function that makes a program's command, or a line of its output, safe to quote. A program may print a
 * secret without its name, so the values that its command and environment give it are masked wherever they occur.
 */
export function createSecretMasker(command: string, env: NodeJS.ProcessEnv = process.env): (line: string) => string {
  const inherited = Object.entries(env).flatMap(([name, text = '']) =>
    namesSecret(name) ? text.split('\n') : secretsIn(text),
  );
  const secrets = [...secretsIn(command), ...inherited]
    .filter((secret) => secret.length >= lengthMin && secret !== 'true' && secret !== 'false')
    .sort((a, b) => b.length - a.length);
  return (line) =>
    maskLogLine(
      secrets.reduce((text, secret) => text.replaceAll(secret, mask), line).replaceAll(looseValue, `$1${mask}`),
    );
}

export function maskSecretsInCommand(command: string): string {
  return createSecretMasker(command)(command);
}
