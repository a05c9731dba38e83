// Each release has its own conf folder, but a process of the lab keeps one home. This file swaps plain_acl.yml in it.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isSeq, parseDocument, Scalar } from 'yaml';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { type BaseClientOptions, createOperator } from '../../../../reference-impl/client/operator.ts';
import type { Account } from '../../../../reference-impl/remoting/types.ts';
import { labUser, newAccount, signingAs } from '../../access/account.ts';
import { secretFile } from '../../access/home-files.ts';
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
   * The file of the release that a broker is not set up to run. Absent while both are equal, as the preparation leaves
   * them.
   */
  readonly #inactive = new Map<Broker, string>();
  #added: Account | null = null;

  /** Adds an account to the file that the broker reads now, as an operator does for a client without one. */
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

  /** Why the broker refuses the added account, or the lab's own if none was added. Null if it accepts it. */
  async refusalBy({ name, address }: Broker, client: BaseClientOptions): Promise<string | null> {
    const account = this.#added ?? client.account ?? null;
    await using operator = createOperator({ ...client, ...signingAs(account) });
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

/** A running broker reloads the file when it changes, so it must never see a part of it. */
function write(member: Broker, text: string): void {
  const file = fileOf(member);
  writeFileSync(`${file}.new`, text, secretFile);
  renameSync(`${file}.new`, file);
}

/** The failsafe schema keeps every scalar as written. */
function withAccount(text: string, { accessKey, secretKey }: Account): string {
  const document = parseDocument(text, { schema: 'failsafe' });
  const quoted = Object.assign(new Scalar(secretKey), { type: Scalar.QUOTE_DOUBLE });
  const account = document.createNode({ accessKey, secretKey: quoted, admin: 'true' });
  const accounts = document.get('accounts');
  if (isSeq(accounts)) accounts.add(account);
  else document.set('accounts', document.createNode([account]));
  return document.toString({ lineWidth: 0 });
}
