/** The registry of user-facing error codes, each with its remedy. */
export const errorHints = {
  CONFIG_FILE_MISSING: 'Check the path after -c.',
  CONFIG_FILE_UNREADABLE: 'Correct the file at the reported position, and check that this user may read it.',
  COMMAND_LINE_INVALID: 'Run the command with -h to see its options.',
  ROCKETMQ_HOME_MISSING: 'Set ROCKETMQ_HOME to any existing folder.',
  NAMESRV_ADDR_ILLEGAL: 'Write it as "127.0.0.1:9876;192.168.0.1:9876".',
  BROKER_ID_ILLEGAL: 'Give a broker with brokerRole=SLAVE a brokerId of at least 1.',
  MODES_EXCLUSIVE: 'Set only one of enableControllerMode and enableDLegerCommitLog.',
  CONTROLLER_ADDR_MISSING: 'Set controllerAddr to the addresses of the controllers, or set enableControllerMode=false.',
  CONTROLLER_PEERS_ILLEGAL: 'Write controllerDLegerPeers as "n0-host:port;n1-host:port".',
  CONTROLLER_SELF_ID_UNKNOWN: 'Set controllerDLegerSelfId to one of the ids in controllerDLegerPeers.',
  CONTROLLER_GROUP_MISSING: 'Set controllerDLegerGroup to the same name on every controller.',
  CONTROLLER_APPEND_FAILED:
    'Too few controllers answered in time. The change may still take effect: check whether it did before you try again.',
  DLEDGER_PEERS_ILLEGAL: 'Write dLegerPeers as "n0-host:port;n1-host:port", the same on every member.',
  DLEDGER_SELF_ID_ILLEGAL: 'Set dLegerSelfId to one of the ids in dLegerPeers: a letter and a number, such as n0.',
  DLEDGER_GROUP_MISSING: 'Set dLegerGroup to the same name on every member.',
  ADDRESS_ILLEGAL: 'Write an address as host:port, with a port from 1 to 65535.',
  ADDRESS_BOOK_ILLEGAL: 'Write the address book as a JSON object from "host:port" to "host:port".',
  PORT_IN_USE: 'Stop the process that holds the port, or choose another one.',
  STORE_LOCKED: 'Another process uses this store. Stop it, or set another storePathRootDir.',
  STORE_CORRUPT:
    'Nothing was changed. Check the paths and file sizes in the configuration. For a damaged file, see docs/reference/procedures.md.',
  STORE_IS_DLEDGER:
    "A plain broker cannot read a DLedger store. Switchlab's convert command turns it into a plain store and keeps every message.",
  STORE_IS_PLAIN:
    'A DLedger broker cannot use a plain store. Set another storePathRootDir, or turn off enableDLegerCommitLog.',
  STORE_READ_ONLY: 'Leave at least one storePathCommitLog folder out of readOnlyCommitLogStorePaths.',
  STORE_CLOSED:
    'The broker was stopped, or its disk is full or has failed. Free some space, then start the broker again.',
  TLS_ILLEGAL:
    'Correct the tls. settings: the -D options in JAVA_OPT_EXT, and the file that -Dtls.config.file names. Keys and certificates are PEM files.',
  FRAME_TOO_LARGE: 'Send less data per request. A frame can have at most 16777216 bytes, including its length field.',
  FRAME_MALFORMED: "Check the port: the other side does not speak RocketMQ's protocol, or the data was corrupted.",
  HEADER_FIELD_ILLEGAL: 'Send this field with a value of its type. Numbers are decimal.',
  REMOTING_CONNECT_FAILED: 'Check that the process runs and that the address is reachable.',
  REMOTING_TIMEOUT: 'The server did not answer in time. Check that it runs and is not overloaded.',
  REMOTING_CONNECTION_CLOSED:
    'The connection closed before the response arrived. The request may have been carried out. If this always happens, check whether the server requires TLS.',
  REMOTING_TOO_MANY_REQUESTS: 'Wait for responses before you send more requests on this connection.',
  REQUEST_REFUSED: 'The server rejected the request. Its response code and remark give the reason.',
  CONTROLLER_NO_LEADER:
    'The controllers are electing a leader, or too few of them are running. Start the others, or try again.',
  CONSUMER_NO_BROKER: 'Wait until the route lists this broker, or read from another replica.',
  MESSAGE_ID_ILLEGAL: "Use the offset message id, which contains the broker's address: 32 or 56 hexadecimal digits.",
  FILTER_ILLEGAL: 'Correct the SQL92 expression. `!=`, `LIKE` and arithmetic are not supported.',
  BODY_MALFORMED: 'The body does not match the command.',
  NOT_BUILT: 'The reference server does not support this part of RocketMQ.',
} as const;

export type ErrorCode = keyof typeof errorHints;

/** Structured values from an error's message, so that callers need not parse it. */
type ErrorFields = Readonly<Record<string, string | number>>;

/** A user-facing operational error: a registered `code`, a message with the details, and a `hint` with the remedy. */
export class SwitchlabError extends Error {
  override name = 'SwitchlabError';
  readonly code: ErrorCode;
  readonly #fields: ErrorFields;

  /**
   * Creates an error with a registered code.
   * @param text what was wrong and where; it should name the file, key, address or offset
   */
  constructor(code: ErrorCode, text: string, options?: { cause?: unknown; fields?: ErrorFields }) {
    super(text, options);
    this.code = code;
    this.#fields = options?.fields ?? {};
  }

  get fields(): ErrorFields {
    return this.#fields;
  }

  get hint(): string {
    return errorHints[this.code];
  }

  describe(): string {
    // Add a final full stop if it is missing, as it is in messages from Node and RocketMQ.
    const text = /[.!?]$/.test(this.message) ? this.message : `${this.message}.`;
    return `${text} ${this.hint} [${this.code}]`;
  }
}

export function errorText(thrown: unknown): string {
  if (thrown instanceof AggregateError && thrown.message === '') return thrown.errors.map(errorText).join(', ');
  return thrown instanceof Error ? thrown.message : String(thrown);
}
