export type ServerRole = 'namesrv' | 'controller' | 'broker';

/** The identity of a server, shared by the lab, a user's deployment and a snapshot. */
export interface ServerIdentity<Role extends string = ServerRole> {
  /**
   * A name that is unique in the cluster, such as `broker-a-0`. A server that was only discovered is named by its
   * address.
   */
  readonly name: string;
  readonly role: Role;
  /** The `host:port` by which the other servers reach this one. */
  readonly address: string;
}
