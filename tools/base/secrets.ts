// All masking of secrets is done in this file. A setting's value is masked if its key names a secret, whatever the
// value's syntax:
//   objectStoreSecretKey=***    initAuthenticationUser={"username":"operator","password":"***"}
// Regular expressions find the secrets that are not the value of a setting: fields in log lines, damaged lines, and
// passwords in URLs.

/** The text that replaces a secret in stored or displayed configuration. */
export const storedSecretMask = '***';

const secretKey =
  /secret|password|passwd|pwd|accesskey|credential|token|initAuthenticationUser|privatekey|exporterHeader|socksProxyConfig/i;

export function isSecretKey(key: string): boolean {
  return secretKey.test(key);
}

const chineseWords = '密[码碼钥鑰]|口令|[秘私][钥鑰]|令牌|凭[证据]';
const secretWord = new RegExp(
  String.raw`${secretKey.source}|${chineseWords}|pass(?:phrase)?(?![a-z])|(?:api|access|private|license)[ _.-]?key|(?<![a-z])(?:[as]k|pw|bearer|login|auth)(?![a-z])|auth(?:entic|oriz)ation\s*[:=]|://[^\s/]*@`,
  'i',
);

/**
 * Returns true if a text mentions a secret anywhere. The test has false positives, so use it to decide whether to omit
 * a text, and not for masking.
 */
export function mentionsSecret(text: string): boolean {
  return secretWord.test(text);
}

export function maskedSettingValue(key: string, value: string): string {
  if (!isSecretKey(key)) return maskSecrets(value);
  return value.trim() === '' ? value : (blankedObject(value) ?? storedSecretMask);
}

/** Masks the secrets in a properties file, a JSON document or free text. JSON stays valid. */
export function maskSecrets(text: string): string {
  if (isJson(text)) return text.replaceAll(jsonMember, blankedMember);
  const byKey = text.replaceAll(
    secretSetting,
    (_, start: string, key: string, separator: string, value: string) =>
      `${start}${key}${separator}${blankedProperty(key, value)}`,
  );
  return maskSecretFields(byKey);
}

/** Matches a secret setting in a properties file, with its continuation lines, even if it is commented out. */
const secretSetting = new RegExp(
  String.raw`^([ \t\f]*(?:[#!]+[ \t]*)?(?:export[ \t]+)?)([\w.-]*(?:${secretKey.source})[\w.-]*)` +
    String.raw`([ \t\f]*[=:][ \t\f]*|[ \t\f]+)([^\\\r\n]*(?:\\(?:\r\n|[^])[^\\\r\n]*)*)`,
  'gim',
);

/**
 * Masks a value from a properties file. Backslashes are doubled in such a file, so they are unescaped before masking
 * and escaped again afterwards.
 */
function blankedProperty(key: string, value: string): string {
  return maskedSettingValue(key, value.replaceAll('\\\\', '\\')).replaceAll('\\', '\\\\');
}

const string = String.raw`"(?:[^"\\]|\\.)*"`;
const scalar = String.raw`${string}|'(?:[^'\\]|\\.)*'|[\w.+-]+`;
const member = String.raw`("\w+"|'\w+'|\w+)(\s*:\s*)(${scalar})`;
const flatObject = new RegExp(String.raw`^\s*\{\s*${member}(?:\s*,\s*${member})*\s*\}\s*$`);

/**
 * Masks the values of a flat object in fastjson's syntax. The keys and the user name are kept, so that the secrets can
 * be filled in again. Returns null if `value` is not such an object.
 */
function blankedObject(value: string): string | null {
  if (!flatObject.test(value)) return null;
  return value.replaceAll(new RegExp(member, 'g'), (whole, name: string, colon: string, field: string) => {
    const quote = field.startsWith("'") ? "'" : '"';
    return /^\W?username\W?$/.test(name) ? whole : `${name}${colon}${quote}${storedSecretMask}${quote}`;
  });
}

/** Matches a JSON string, or an object member whose value is a string or a number. */
const jsonMember = new RegExp(String.raw`(?:(${string})(\s*:\s*))?(${string}|(?<=:\s*)-?\d[\d.eE+-]*)`, 'g');

function blankedMember(whole: string, name = '""', colon = '', json = ''): string {
  const value = String(JSON.parse(json));
  const safe = maskedSettingValue(String(JSON.parse(name)), value);
  return safe === value ? whole : `${colon === '' ? '' : name}${colon}${JSON.stringify(safe)}`;
}

function isJson(text: string): boolean {
  if (!/^\s*[{[]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false; // not JSON, so it is masked as free text
  }
}

const fieldName = String.raw`(?:password|passwd|pwd|secret\w*|accesskey|token|privatekey|exporterHeader)["'“”/\\\s]*[:=＝]\s*`;
/** A quoted value. The closing quote is optional, because the line may be truncated. */
const quotedValue = String.raw`(?<escape>[/\\]*)(?<quote>["'“”])(?<inner>.*?)(?=(?<!\\)\k<escape>(?:\k<quote>|[“”])|$)`;
const field = new RegExp(String.raw`(?<name>${fieldName})(?:${quotedValue}|(?<bare>[^\s,;}]+))`, 'gim');
/** Matches the password in a URL such as `http://user:password@host`. */
const passwordInUrl = /(:\/\/[^\s/:@]*:)[^\s/]+(?=@)/g;

/** Masks the values of secret fields in free text, even in a damaged line: `"password":"***"`. */
export function maskSecretFields(text: string, mask = storedSecretMask): string {
  return text.replaceAll(passwordInUrl, `$1${mask}`).replaceAll(field, (whole: string, ...rest: unknown[]) => {
    const { name, escape = '', quote = '', inner, bare } = rest.at(-1) as Record<string, string | undefined>;
    const isMasked = /^(?:\*{3,4}|…)\W*$/.test(inner ?? bare!) || inner === '';
    return isMasked ? whole : `${name}${escape}${quote}${mask}`;
  });
}

/** The text that replaces a secret in the doctor's findings and in messages. */
export const mask = '****';

export function maskSecretsInMessage(sentence: string): string {
  return maskSecretFields(sentence, mask);
}

/**
 * Matches the start of a secret whose end is unknown: an unquoted field, a header, an option, or a command's argument.
 */
const openSecret = new RegExp(
  [
    String.raw`(?:pass(?:word|wd|phrase)?|pwd|secret\w*|(?:api|access|private)[_-]?key|(?<![a-z])sk|token|credentials?|authorization|authentication|cookie)["'\\]*\s*[:=：＝](?!\s*[/\\]*["'“”]\*{4})`,
    String.raw`(?:${chineseWords})\s*[:=：＝是为 ]`,
    String.raw`(?<!\S)--?[\w-]*(?:pass(?:word|wd)?|secret[\w-]*|token|key)(?=\s)`,
    String.raw`\bbearer(?=\s)`,
    String.raw`\b(?:mqadmin|curl|login|(?:create|update)(?:User|AclConfig))\b.*?\s-[psu](?=\s)`,
  ].join('|'),
  'i',
);

/**
 * Returns a log line with its secrets masked, so that it is safe to quote. If the end of a secret cannot be determined,
 * the line is cut off where that secret begins.
 */
export function maskLogLine(line: string): string {
  const masked = maskSecretsInMessage(line);
  const found = openSecret.exec(masked);
  if (found === null) return masked;
  const end = found.index + found[0].length;
  return `${masked.slice(0, end)}${/^\s?/.exec(masked.slice(end))![0]}${mask}`;
}
