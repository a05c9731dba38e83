import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../lab/settings/role.ts';
import type { ServerContainer } from '../platforms/containers.ts';
import type { ServerIdentity } from '../../../model/cluster/server.ts';
import type { SourceTexts } from '../platforms/source-texts.ts';
import type { UpgradeSide } from '../../../lab/upgrade/plan.ts';

export interface DeployedServer extends ServerIdentity {
  readonly file: ConfFile;
  /** False for a NameServer that runs with default settings; `file` is then empty. */
  readonly hasFile: boolean;
  /** The files that start the servers of the cluster. */
  readonly sources: SourceTexts;
  readonly container: ServerContainer | null;
  /** The image that the server's container gets with the upgrade, if the user named one. */
  readonly newImage?: string;
  /** True if no file shows how the server is started, although the files suggest that it runs in a container. */
  readonly mayBeContainer?: boolean;
  /** A unique name: that of the container or the file, prefixed with folders if needed to be unique. */
  readonly name: string;
  readonly role: Role;
  /** `brokerName` of a broker, null for others. */
  readonly group: string | null;
  /** The `host:port` at which other servers reach this server. */
  readonly address: string;
  /** False if no file names the server's host; its name is then used as the host. */
  readonly isHostKnown: boolean;
  /** True for a NameServer whose file was matched with its address only by position. */
  readonly isAddressGuessed?: boolean;
  /** The address of the controller that this server is or contains; null if there is none. */
  readonly controllerAddress: string | null;
  /**
   * The host on which the server's commands are run. Null if all commands run in one place: the only Docker host, or
   * wherever `kubectl` is.
   */
  readonly machine: string | null;
  /** The host of `address`, with its other names. */
  readonly hostNames: readonly string[];
  /** True if the user passed this server as one that the plan adds. */
  readonly joins: boolean;
  /** Which release of the upgrade the server runs now, if its files show that. */
  readonly runs?: UpgradeSide;
  /** The same broker as the files of `--back-to` describe it, if it is to return to them. */
  readonly earlier?: DeployedServer;
  /** For a broker of an added group, the group that it replaces; otherwise null. */
  readonly replaces: string | null;
}

export interface UpgradeInput {
  readonly servers: readonly DeployedServer[];
  readonly from: Target;
  readonly to: Target;
  /** The groups that `--group` names. */
  readonly groups?: readonly string[] | undefined;
}

export function settingsOfConfFile({ facts }: DeployedServer['file']): Settings {
  return Object.fromEntries(facts.pairs.map(({ key, value }) => [key, value]));
}
