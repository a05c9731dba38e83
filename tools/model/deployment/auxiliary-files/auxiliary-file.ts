import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';

/** A file that a process reads in addition to its configuration. */
export type AuxiliaryFile = ParsedAccountsFile | ToolsFile | TlsFile | JavaOptions;

/** An ACL 1.0 file, for brokers up to 5.3.2: `plain_acl.yml`, or a file in `conf/acl`. */
export interface ParsedAccountsFile {
  readonly kind: 'accounts';
  /** The path as the user gave it. */
  readonly path: string;
  /** The full text. It contains secrets and must never be shown. */
  readonly text: string;
  /** The global allow list: addresses that need no account. */
  readonly white: { readonly line: number; readonly entries: readonly ScalarAtLine[] };
  readonly accounts: readonly DeclaredAccount[];
  /** An error that stops every broker from starting; null if there is none. */
  readonly damage: LineError | null;
  /** An error that stops only brokers of 5.1.1 and newer from starting; null if there is none. */
  readonly strictDamage: LineError | null;
  /** Keys that are too short and malformed addresses, which also stop every broker from starting. */
  readonly illegal: readonly (LineError & { readonly kind: 'short-key' | 'bad-address' })[];
  /** Duplicate keys and accounts. Each entry points at the occurrence that has no effect. */
  readonly idle: readonly LineError[];
}

/** An error at a line of a file. The message quotes keys but never values, which may be secret. */
export interface LineError {
  readonly line: number;
  readonly why: string;
}

export interface DeclaredAccount {
  readonly line: number;
  readonly accessKey: ScalarAtLine | null;
  readonly secretKey: ScalarAtLine | null;
  readonly whiteRemoteAddress: ScalarAtLine | null;
  readonly admin: boolean;
  /** Whether the account has topic or group permissions. Up to 5.1.0 they restrict an admin too. */
  readonly isBound: boolean;
  /**
   * All fields of the account in canonical form, for comparing accounts between files. This text contains secrets and
   * must never be shown.
   */
  readonly all: string;
}

/** A YAML scalar and its line number. If the scalar is an accessKey or secretKey, its text is secret. */
export interface ScalarAtLine {
  readonly line: number;
  readonly text: string;
  /**
   * True if the value is quoted or tagged in the file. This matters because older releases parse some unquoted values
   * as numbers.
   */
  readonly isQuoted: boolean;
}

/** `tools.yml`, which holds the credentials of mqadmin. */
export interface ToolsFile {
  readonly kind: 'tools';
  readonly path: string;
  readonly line: number;
  /** The credentials with which mqadmin signs its requests; null if it sends unsigned requests. */
  readonly account: { readonly accessKey: string; readonly secretKey: string } | null;
  readonly damage: LineError | null;
}

/** `tls.properties`: certificates and keys. */
export interface TlsFile {
  readonly kind: 'tls';
  readonly path: string;
  readonly pairs: readonly PropertyLine[];
  /**
   * Problems with the certificates and keys that the file refers to. Only those present on this machine are checked.
   */
  readonly faults: readonly { readonly key: string; readonly text: string }[];
}

export interface JavaOptions {
  readonly kind: 'options';
  readonly path: string;
  readonly options: readonly PropertyLine[];
}
