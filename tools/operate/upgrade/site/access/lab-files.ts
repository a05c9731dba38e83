import { type Document, isMap, isSeq, parseDocument, Scalar } from 'yaml';
import type { ParsedAccountsFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import type { HomeFiles } from '../../../../lab/access/access-control.ts';
import type { Account } from '../../../../../reference-impl/remoting/types.ts';
import type { SettingChange } from '../../../../lab/user-cluster/copy-settings.ts';
import { rewriteAllowList, rehearsalSourceAddress } from './allow-list.ts';

const mainFile = 'plain_acl.yml';
const white = 'globalWhiteRemoteAddresses';

/**
 * Builds a broker's accounts files for the rehearsal, with the user's addresses replaced by local ones.
 * @param accounts the user's files; if there are none, a file is created so that the servers can still connect to each
 * other
 * @param labAccount an admin account to add; null if the lab signs with one of the user's accounts
 * @param hosts the hosts of brokers and controllers
 */
export function labAccountsFiles(
  accounts: readonly ParsedAccountsFile[],
  labAccount: Account | null,
  hosts: readonly string[],
) {
  const homeFiles: Record<string, string> = {};
  const changes: SettingChange[] = [];
  for (const [i, file] of accounts.entries()) {
    const replaced = rewriteAllowList(file.white.entries, hosts);
    changes.push(...replaced.changes.map((change) => ({ key: `${white} in ${file.path}`, ...change })));
    // Keep the order of the files, because it decides between duplicate accounts.
    const name = i === accounts.length - 1 && !isInFolder(file) ? mainFile : `acl/${i}.yml`;
    homeFiles[name] = edited(file.text, (document) => {
      if (replaced.changes.length > 0) document.set(white, replaced.entries);
    });
  }
  // If all accounts are in `acl`, the main file is empty, like the one that the broker would create.
  homeFiles[mainFile] ??= accounts.length === 0 ? `${white}:\n- ${rehearsalSourceAddress}\n` : '';
  if (labAccount !== null) {
    homeFiles[mainFile] = edited(homeFiles[mainFile], (document) => addAccount(document, labAccount));
    const key = `accounts in ${accounts.at(-1)?.path ?? mainFile}`;
    changes.push({ key, line: null, from: null, to: `${labAccount.accessKey}, with full permissions` });
  }
  const inHome = Object.entries(homeFiles).map(([name, text]) => [`conf/${name}`, text] as const);
  return { homeFiles: Object.fromEntries(inHome) as HomeFiles, changes };
}

function isInFolder({ path: file }: ParsedAccountsFile): boolean {
  return /(^|\/)acl\//.test(file);
}

/**
 * Edits a YAML text and keeps every scalar as written: releases up to 5.1.0 read `0123` as a different number than
 * later ones.
 */
function edited(text: string, edit: (document: Document) => void): string {
  const document = parseDocument(text.replaceAll(/\r\n?/g, '\n'), { schema: 'failsafe', uniqueKeys: false });
  const { contents } = document;
  // If a key is repeated, keep only its last occurrence.
  if (isMap(contents)) {
    const names = contents.items.map(({ key }) => String(key));
    contents.items = contents.items.filter((_pair, i) => names.lastIndexOf(names[i]!) === i);
  }
  edit(document);
  return document.contents === null ? '' : document.toString({ lineWidth: 0 });
}

function addAccount(document: Document, { accessKey, secretKey }: Account): void {
  const account = document.createNode({ accessKey: quoted(accessKey), secretKey: quoted(secretKey), admin: 'true' });
  const list = document.get('accounts');
  if (isSeq(list)) list.add(account);
  else document.set('accounts', document.createNode([account]));
}

/**
 * Returns a double-quoted YAML scalar. Without the quotes, a text that consists of digits would be read as a number.
 */
function quoted(text: string): Scalar {
  const scalar = new Scalar(text);
  scalar.type = Scalar.QUOTE_DOUBLE;
  return scalar;
}
