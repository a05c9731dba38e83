// Parses the output of these mqadmin commands. Pasting turns tabs into spaces, so any white space separates columns.
//
// clusterList #Cluster Name #Broker Name #BID #Addr #Version … #SPACE [#ACTIVATED], and a row per broker
// getSyncStateSet #brokerName, #MasterBrokerId, #MasterAddr, #MasterEpoch, #SyncStateSetEpoch, and a line per replica
// getControllerMetaData   #ControllerGroup, #ControllerLeaderId, #ControllerLeaderAddress, and a line per peer
// brokerStatus            [address] key : value
import { detachedCopy, createQuotedLine, type QuotedLine } from './quote.ts';

export interface ListedBroker {
  readonly cluster: string;
  readonly brokerName: string;
  readonly brokerId: number;
  readonly address: string;
  readonly release: string | null;
  /** True if the version column is empty, because the broker did not return its status. */
  readonly isSilent: boolean;
  /** The used fraction of the commit log's disk. */
  readonly space: string | null;
  readonly place: QuotedLine;
}

export interface PrintedReplica {
  readonly brokerId: number;
  readonly address: string;
  readonly isInSync: boolean;
  readonly isAlive: boolean;
  readonly place: QuotedLine;
}

/** The output of an mqadmin command that prints named values instead of a table. */
export interface PrintedRecord {
  readonly values: Map<string, string>;
  readonly place: QuotedLine;
}

/** The mqadmin tables found in the input. If a table occurs twice, the one that is read last is kept. */
export class AdminTables {
  clusterList: { readonly brokers: ListedBroker[]; readonly place: QuotedLine } | null = null;
  /** The output of getSyncStateSet, keyed by `brokerName`. */
  readonly syncStateSets = new Map<string, PrintedRecord & { readonly replicas: PrintedReplica[] }>();
  controllers: (PrintedRecord & { readonly peers: string[] }) | null = null;
  /** The output of brokerStatus, keyed by the broker's address or, if the lines have no address, by the file name. */
  readonly statuses = new Map<string, PrintedRecord>();

  get isEmpty(): boolean {
    return (this.clusterList ?? this.controllers) === null && this.syncStateSets.size + this.statuses.size === 0;
  }
}

const rowsMax = 10_000;
const lineMax = 1000;
const listHeading = /^#Cluster Name\s+#Broker Name\s+#BID\s/;
const listRow = /^(\S+)\s+(\S+)\s+(-?\d+)\s+(\S+:\d+)(.*)$/;
const namedValue = /^#(\w+):?\s+(\S+)$/;
const replica = /^(Not)?InSyncReplica:\s.*brokerId=(\d+), brokerAddress='([^']+)'(?:, alive=(\w+))?/;
/** Matches a line of brokerStatus output, but only for the values that the doctor's rules read. */
const status = /^(?:(\S+:\d+)\s+)?(brokerVersionDesc|commitLogDiskRatio|consumeQueueDiskRatio)\s*: (\S+)$/;

/** Converts a version name such as `V5_3_3` to a release number. Returns null for any other text. */
export function parseVersionName(name: string | undefined): string | null {
  return (
    /^V(\d{1,3})_(\d{1,3})_(\d{1,3})/
      .exec(name ?? '')
      ?.slice(1)
      .map(Number)
      .join('.') ?? null
  );
}

/** Collects the mqadmin tables in the output of one process. */
export class AdminTableReader {
  readonly #file: string;
  readonly #tables: AdminTables;
  #list: ListedBroker[] | null = null;
  #record: (PrintedRecord & { readonly replicas?: PrintedReplica[]; readonly peers?: string[] }) | null = null;

  constructor(file: string, tables: AdminTables) {
    this.#file = file;
    this.#tables = tables;
  }

  /**
   * Processes one trimmed line that has no log header. Returns which part of a table the line is, or null if it is not
   * part of a table.
   */
  take(text: string, line: number): 'heading' | 'row' | null {
    const isOpen = this.#list !== null || this.#record !== null;
    if (text.length > lineMax || !(isOpen || text.startsWith('#') || status.test(text))) return null;
    const copy = detachedCopy(text);
    const place = () => createQuotedLine(this.#file, line, copy.replaceAll(/\s+/g, ' '));
    if (this.#begins(copy, place)) return 'heading';
    return this.#addBroker(copy, place) || this.#addToRecord(copy, place) || this.#addStatus(copy, place)
      ? 'row'
      : null;
  }

  #begins(text: string, place: () => QuotedLine): boolean {
    const tables = this.#tables;
    const [, name, value] = namedValue.exec(text) ?? [];
    if (listHeading.test(text)) {
      tables.clusterList = { brokers: [], place: place() };
      this.#list = tables.clusterList.brokers;
    } else if (name === 'ControllerGroup') {
      this.#record = tables.controllers = { values: new Map([[name, value!]]), peers: [], place: place() };
    } else if (name === 'brokerName') {
      this.#record = { values: new Map([[name, value!]]), replicas: [], place: place() };
    } else return false;
    return true;
  }

  #addBroker(text: string, place: () => QuotedLine): boolean {
    const [, cluster, brokerName, id, address, rest] = (this.#list && listRow.exec(text)) ?? [];
    if (rest === undefined) return false;
    const release = parseVersionName(rest.trim());
    const space = /\s(\d\.\d{4})(?:\s+(?:true|false))?$/.exec(rest)?.[1] ?? null;
    const isSilent = /^\s+0\.00\(/.test(rest);
    const broker = { cluster: cluster!, brokerName: brokerName!, brokerId: Number(id), address: address! };
    if (this.#list!.length < rowsMax) this.#list!.push({ ...broker, release, space, isSilent, place: place() });
    return true;
  }

  #addToRecord(text: string, place: () => QuotedLine): boolean {
    if (this.#record === null) return false;
    const { values, replicas, peers, place: heading } = this.#record;
    const [, not, id, address, alive] = replica.exec(text) ?? [];
    if (address !== undefined && replicas !== undefined && replicas.length < rowsMax) {
      const isAlive = alive !== 'false';
      replicas.push({ brokerId: Number(id), address, isInSync: not === undefined, isAlive, place: place() });
      return true;
    }
    const [, name, value] = namedValue.exec(text) ?? [];
    if (name === undefined || values.size + (peers?.length ?? 0) > rowsMax) return false;
    if (name === 'Peer') peers?.push(value!);
    else if (!values.has(name)) values.set(name, value!);
    // Register the record only at #MasterBrokerId, because the output of getBrokerEpoch also begins with #brokerName.
    if (name === 'MasterBrokerId' && replicas !== undefined && this.#tables.syncStateSets.size < rowsMax)
      this.#tables.syncStateSets.set(values.get('brokerName')!, { values, replicas, place: heading });
    return true;
  }

  #addStatus(text: string, place: () => QuotedLine): boolean {
    const { statuses } = this.#tables;
    const [, server = this.#file, key, value] = status.exec(text) ?? [];
    if (key === undefined || statuses.size === rowsMax) return false;
    const known = statuses.get(server);
    const values = (known?.values ?? new Map<string, string>()).set(key, value!);
    statuses.set(server, {
      values,
      place: known === undefined || key === 'commitLogDiskRatio' ? place() : known.place,
    });
    return true;
  }
}
