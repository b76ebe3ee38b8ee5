/** What `nyxctl database add` needs to know about one kind of server. Each method throws if it fails. */

export interface SetupCommand {
  /** By default, the program runs as root. */
  readonly user?: string;
  /** The standard input. A password goes here or into the environment, never into an argument. */
  readonly input?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** This host. Its methods announce each change before they make it. */
export interface SetupHost {
  /** Runs a program that changes nothing, and returns its output. */
  ask(words: readonly string[], command?: SetupCommand): Promise<string>;
  /** Runs a program that changes something. `step` is announced in place of the words. */
  run(words: readonly string[], command?: SetupCommand & { readonly step?: string }): Promise<string>;
  /** Returns `null` if the file is missing. */
  read(path: string): Promise<string | null>;
  /** Does nothing if the file has this text. Without `access`, a file keeps its owner and mode, or gets root's and 644. */
  write(path: string, text: string, access?: { readonly owner: string; readonly mode: number }): Promise<void>;
  /** Stops, disables and masks those of the systemd units that exist. A server that Nyx has started keeps running. */
  retireUnits(units: readonly string[]): Promise<void>;
  /** Disables a systemd unit that only groups others. Those of them that are not masked still start at boot. */
  disableGroup(unit: string): Promise<void>;
}

/** The database that is being added. */
export interface DatabaseSite {
  /** The name of the resource, and of the cluster's secret that has `password`. */
  readonly name: string;
  /** Has no character that needs quoting in SQL or in a configuration file. */
  readonly password: string;
  readonly self: SiteNode;
  readonly peer: SiteNode;
  /** The floating address. */
  readonly address: string;
  /** The network of the floating address, such as `192.168.2.0/24`. */
  readonly clientNetwork: string;
}

interface SiteNode {
  readonly name: string;
  /** The addresses of its links. */
  readonly addresses: readonly string[];
}

/** The parts of the resource that depend on the server. */
export interface ResourceParts {
  readonly agent: string;
  readonly port: number;
  readonly parameters: Readonly<Record<string, string | number | { readonly secret: string }>>;
  /** Replace the entries of the same name among the operations that `add` writes for every database. */
  readonly operations?: Readonly<Record<string, unknown>>;
}

export interface DatabaseSetup {
  /** Such as `PostgreSQL`. */
  readonly title: string;
  /** The Debian packages, for the message that asks for them. */
  readonly packages: string;
  /** Returns the release that both hosts must have, such as `17`, or `null` if the server is not installed. */
  release(host: SetupHost): Promise<string | null>;
  /**
   * False only if there is no data, or only what a new installation has and what `createUser` adds. The server may be
   * stopped, or running under systemd or under Nyx, and is left as it was.
   */
  hasUserData(host: SetupHost, site: DatabaseSite): Promise<boolean>;
  /** Writes the configuration files. Is also called while Nyx runs the server, and then changes nothing a second time. */
  configure(host: SetupHost, site: DatabaseSite): Promise<void>;
  /**
   * Creates or updates the replication user. Is called after `configure` on both hosts, but never once the cluster has
   * the resource. The server may be running or stopped, and may be left in either state.
   */
  createUser(host: SetupHost, site: DatabaseSite): Promise<void>;
  /** Keeps systemd from starting the server. With `stops`, also shuts down a server that was started in another way. */
  retire(host: SetupHost, stops: boolean): Promise<void>;
  resource(host: SetupHost, site: DatabaseSite): Promise<ResourceParts>;
}
