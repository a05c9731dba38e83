// On a real host, each release has its own conf folder, but a lab process keeps a single home folder. This module
// imitates the two folders by swapping plain_acl.yml when the release changes.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isSeq, parseDocument, Scalar } from 'yaml';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { type BaseClientOptions, createOperator } from '../../../../reference-impl/client/operator.ts';
import type { Account } from '../../../../reference-impl/remoting/types.ts';
import { labUser, newAccount, clientOptionsForAccount } from '../../access/account.ts';
import { secretFileOptions } from '../../access/home-files.ts';
import type { PreparedProcess } from '../../cluster/prepared-process.ts';
import type { Target } from '../../targets/target.ts';

interface Broker {
  readonly name: string;
  readonly address: string;
  readonly prepared: PreparedProcess;
}

/** The plain_acl.yml of each broker on both releases. */
export class AccountFiles {
  /**
   * For each broker, the content of plain_acl.yml in the release that it is not set up to run. There is no entry while
   * both files are equal, as they are after the upgrade's preparation.
   */
  readonly #inactive = new Map<Broker, string>();
  #added: Account | null = null;

  /**
   * Adds an account to the ACL file that the broker currently reads, as an operator would for a client that has no
   * account.
   */
  addAccount(member: Broker): string {
    const text = read(member);
    if (text === null) return `${member.name} has no plain_acl.yml`;
    if (!this.#inactive.has(member)) this.#inactive.set(member, text);
    this.#added ??= { ...newAccount(), accessKey: `${labUser}-added` };
    if (!text.includes(this.#added.accessKey)) write(member, withAccount(text, this.#added));
    return `${member.name}: added the account ${this.#added.accessKey}`;
  }

  copyToOtherRelease(member: Broker): string {
    this.#inactive.delete(member);
    return `${member.name}: copied its accounts to the new release`;
  }

  /** Makes the broker's next start use `target`, with that release's file. */
  switchRelease(member: Broker, target: Target): void {
    const leaving = read(member);
    const entering = this.#inactive.get(member);
    const isSame = target === member.prepared.target;
    member.prepared.reconfigure({ target });
    if (isSame || leaving === null || entering === undefined) return;
    this.#inactive.set(member, leaving);
    write(member, entering);
  }

  /**
   * Returns the reason why the broker refuses the added account, or the lab's account if none was added. Returns null
   * if the broker accepts it.
   */
  async refusalBy({ name, address }: Broker, client: BaseClientOptions): Promise<string | null> {
    const account = this.#added ?? client.account ?? null;
    await using operator = createOperator({ ...client, ...clientOptionsForAccount(account) });
    return await operator.config('broker', address).then(
      () => null,
      (thrown: unknown) => `${name} refuses the account ${account?.accessKey}: ${errorText(thrown)}`,
    );
  }
}

function fileOf({ prepared }: Broker): string {
  return path.join(prepared.spec.env.ROCKETMQ_HOME ?? prepared.folder, 'conf/plain_acl.yml');
}

function read(member: Broker): string | null {
  return existsSync(fileOf(member)) ? readFileSync(fileOf(member), 'utf8') : null;
}

/**
 * Replaces the broker's ACL file atomically, because a running broker reloads the file when it changes and must never
 * see a partial one.
 */
function write(member: Broker, text: string): void {
  const file = fileOf(member);
  writeFileSync(`${file}.new`, text, secretFileOptions);
  renameSync(`${file}.new`, file);
}

/**
 * Adds an account to an ACL file. The file is parsed with YAML's failsafe schema, so that its other values stay as
 * written.
 */
function withAccount(text: string, { accessKey, secretKey }: Account): string {
  const document = parseDocument(text, { schema: 'failsafe' });
  const quoted = Object.assign(new Scalar(secretKey), { type: Scalar.QUOTE_DOUBLE });
  const account = document.createNode({ accessKey, secretKey: quoted, admin: 'true' });
  const accounts = document.get('accounts');
  if (isSeq(accounts)) accounts.add(account);
  else document.set('accounts', document.createNode([account]));
  return document.toString({ lineWidth: 0 });
}
