/** A part of a sentence; a command can be copied as it is. */
export interface Part {
  readonly text: string;
  readonly isCommand: boolean;
}

/** A quoted part of a word, as `quoted` writes it. */
const inQuotes = String.raw`"\$\(printf '[^']*'\)"|'[^']*'`;
const outside = String.raw`(?!"\$\(printf ')`;
const part = String.raw`${inQuotes}|\\'|${outside}[^\s']`;
/** A word of a command, with its quoted parts. */
const word = String.raw`(?:${part})+`;
/** One that may be the last, before the punctuation of the sentence around it. */
const last = String.raw`(?:${part})*(?:${inQuotes}|${outside}[^\s'.,;:])`;
const command = new RegExp(
  [
    // A quoted value in the prose is no command, whatever it contains.
    String.raw`(?<value>(?<=^|\s)(?:'[^']*'|\\')+)`,
    String.raw`mqadmin \w+(?: -\w ${last})*`,
    String.raw`(?:nohup )?sh bin/\w+(?: -\w ${last})*(?: broker| namesrv| controller)?(?: &)?`,
    String.raw`docker (?:compose (?:-f ${last} )?)?(?:exec|stop|up|rm|run)(?: ${last})+`,
    String.raw`kubectl(?: -n ${last})? (?:exec|run|apply|delete|wait|describe|scale|patch|set)(?: ${last})+`,
    String.raw`systemctl (?:start|stop|daemon-reload)(?: ${last})*`,
    String.raw`(?:npm(?: --prefix ${last})? run \w+ --|(?:npx --no-install )?switchlab \w+)(?: ${last})+`,
    String.raw`mv ${word} ${last}(?: && mv ${word} ${last})*`,
    String.raw`(?:mkdir -p ${word} && )?cp -a ${word} ${last}`,
    String.raw`rsync -aS --delete ${word} ${last}`,
  ].join('|'),
  'g',
);

/** The parts of a sentence for an operator, in order. */
export function commandsIn(sentence: string): Part[] {
  const parts: Part[] = [];
  let at = 0;
  for (const { 0: text, index, groups } of sentence.matchAll(command)) {
    if (groups!.value !== undefined) continue;
    parts.push({ text: sentence.slice(at, index), isCommand: false }, { text, isCommand: true });
    at = index + text.length;
  }
  parts.push({ text: sentence.slice(at), isCommand: false });
  return parts.filter(({ text }) => text !== '');
}
