import { decodedForDisplay } from './readable.ts';

/** Placeholders as used in templates and manuals. `$NAME` and `~` are not included: they are meant to be expanded. */
const patterns: readonly RegExp[] = [
  // IP addresses with wildcards, such as xxx.xxx.xxx.xxx, 192.168.1.x and 10.0.0.*
  /(?<![\w.])(?=[\d.]*[xX*])(?:\d{1,3}|[xX]{1,3}|\*)(?:\.(?:\d{1,3}|[xX]{1,3}|\*)){3}(?![\w.])/,
  /<[^<>]+>/,
  /\{\{.*\}\}/,
  /__[A-Za-z][A-Za-z0-9_]*?__/,
  /@[A-Za-z][\w.-]*@/,
  /%[A-Za-z]\w*%/,
  /#\{.+\}|\[(?:your|the|ip|host)[^\]]*\]/i,
  /(?<![a-z])your[-_. ]?(?:[a-z]+[-_. ]?)*(?:ip|host|name|server|srv|address|addr|domain|path|dir|broker|cluster)/i,
  /(?<![a-z])(?:change|replace|fill)[-_ ]?(?:me|this|it|with|in)(?![a-z])/i,
  /^(?:todo|fixme|tbd)$/i,
  // The usual example address.
  /(?<![\d.])1\.2\.3\.4(?![\d.])/,
];

const hostKey =
  /^(brokerIP\d|namesrvAddr|controllerAddr|haMasterAddress|bindAddress|dLegerPeers|controllerDLegerPeers)$/;
/** Placeholders for host names, such as `ip1:9876`, `公网IP` and `server_ip`. */
const hostPatterns: readonly RegExp[] = [
  /(?:^|[;,-])(?:(?:your|my|server|local|public|private|host|broker|name(?:srv|server)?|master|slave)[-_]?)?ip(?:addr(?:ess)?)?[-_]?\d?(?:$|[:;,])/i,
  /[\u3400-\u9fff]/,
  // Redacted addresses: xxxx, ***:9876.
  /(?:^|[;,-])(?:[xX]{2,}|\*{2,})(?=$|[:;,])/,
];

export function isPlaceholder(key: string, value: string): boolean {
  if (/^[\w./:;~$-]*$/.test(value) && !/x|X|__|your|me|this|it|in|with|ip|todo|fixme|tbd|1\.2\.3\.4/i.test(value))
    return false;
  const text = decodedForDisplay(value).trim();
  return patterns.concat(hostKey.test(key) ? hostPatterns : []).some((pattern) => pattern.test(text));
}
