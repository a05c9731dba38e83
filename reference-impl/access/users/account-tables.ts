import { join } from 'node:path';
import type { Disk } from '../../base/disk.ts';
import { errorText, SwitchlabError } from '../../base/errors.ts';
import { type BodyFields, parseFields } from '../../remoting/bodies/fields.ts';
import { type Acl, readStoredAcl, serializeAcl } from './acl.ts';
import { RocksDbFolder } from './rocksdb/key-value-folder.ts';
import { readStoredUser, serializeUser, type User } from './user.ts';

const subjectPrefix = 'User:';

/**
 * A broker's users and ACLs, stored in the same two RocksDB databases that Apache RocketMQ uses. A change is durable
 * when its method returns.
 */
export class AccountTables {
  readonly #users: RocksDbFolder;
  readonly #acls: RocksDbFolder;
  readonly #userOf: Map<string, User>;
  readonly #aclOf: Map<string, Acl>;

  /**
   * Opens and reads both databases. Throws STORE_CORRUPT.
   * @param folder `<storePathRootDir>/config`
   */
  constructor(folder: string, disk: Disk) {
    const users = join(folder, 'users');
    const acls = join(folder, 'acls');
    this.#users = new RocksDbFolder(users, disk);
    this.#userOf = readAll(this.#users, users, readStoredUser);
    this.#acls = new RocksDbFolder(acls, disk);
    this.#aclOf = readAll(this.#acls, acls, (key, fields) => readStoredAcl(key.slice(subjectPrefix.length), fields));
  }

  user(username: string): User | undefined {
    return this.#userOf.get(username);
  }

  /** All users, in database key order. */
  users(): User[] {
    return this.#users.entries().map(([key]) => this.#userOf.get(key)!);
  }

  putUser(user: User): void {
    this.#users.write(new Map([[user.username, serializeUser(user)]]));
    this.#userOf.set(user.username, user);
  }

  /**
   * Deletes a user and the user's ACL. The ACL is deleted first, so that a later user of the same name cannot inherit
   * it.
   */
  deleteUser(username: string): void {
    this.deleteAcl(username);
    if (!this.#userOf.has(username)) return;
    this.#users.write(new Map([[username, null]]));
    this.#userOf.delete(username);
  }

  acl(username: string): Acl | undefined {
    return this.#aclOf.get(subjectPrefix + username);
  }

  acls(): Acl[] {
    return this.#acls.entries().map(([key]) => this.#aclOf.get(key)!);
  }

  putAcl(acl: Acl): void {
    const key = subjectPrefix + acl.username;
    this.#acls.write(new Map([[key, serializeAcl(acl)]]));
    this.#aclOf.set(key, acl);
  }

  deleteAcl(username: string): void {
    const key = subjectPrefix + username;
    if (!this.#aclOf.has(key)) return;
    this.#acls.write(new Map([[key, null]]));
    this.#aclOf.delete(key);
  }

  close(): void {
    this.#users.close();
    this.#acls.close();
  }
}

/**
 * Parses every entry of a database with `read`. An error names the entry's key but never its value, which may contain a
 * password.
 */
function readAll<T>(folder: RocksDbFolder, path: string, read: (key: string, fields: BodyFields) => T): Map<string, T> {
  return new Map(
    folder.entries().map(([key, value]) => {
      try {
        return [key, read(key, parseFields(Buffer.from(value), 'the value'))];
      } catch (thrown) {
        throw new SwitchlabError('STORE_CORRUPT', `${path}: "${key}": ${errorText(thrown)}`);
      }
    }),
  );
}
