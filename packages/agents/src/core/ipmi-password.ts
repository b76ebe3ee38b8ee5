/**
 * Keeps a BMC's password out of the command line of `ipmitool`, which every local user can read (CWE-214).
 *
 * `fence_ipmilan` always passes its password with `-P`. So it gets a placeholder, and runs `programs/call-ipmitool`, which
 * takes the password from the environment. Only root can read that.
 */
import type { AgentMetadata } from './agent-metadata.ts';

/** Matches `fence_ipmilan` and the other names of the same program. */
export const IPMI_AGENTS = /^fence_(ipmilan(plus)?|idrac|ilo[345]|imm)$/;

const IPMITOOL = '/usr/bin/ipmitool';
/** Looks like the mask of ipmitool, so it is not mistaken for a password. `call-ipmitool` has the same value. */
const PLACEHOLDER = 'XXXXXXXX';
const PASSWORD = /^passw(or)?d$/;
const PASSWORD_SCRIPT = /^passw(or)?d[-_]script$/;
const PROGRAM = /^ipmitool[-_]path$/;

type DeviceParameters = Readonly<Record<string, unknown>>;

/**
 * Returns the parameters that prevent hiding the password. sudo clears the environment, and a site's own program may too.
 * The agent uses sudo whatever the value of `use_sudo` is. A password script gives its result to the agent, not to Nyx.
 */
const obstaclesIn = (parameters: DeviceParameters): readonly string[] =>
  Object.keys(parameters).filter(
    (name) =>
      /^(use[-_])?sudo$/.test(name) ||
      PASSWORD_SCRIPT.test(name) ||
      (PROGRAM.test(name) && parameters[name] !== IPMITOOL),
  );

/** Returns the parameters of a fence device because of which a password or key appears in the command line of `ipmitool`. */
export function exposingIpmiParameters(agent: string, parameters: DeviceParameters): readonly string[] {
  if (!IPMI_AGENTS.test(agent)) return [];
  const names = Object.keys(parameters);
  const hasPassword = names.some((name) => PASSWORD.test(name) || PASSWORD_SCRIPT.test(name));
  return [...(hasPassword ? obstaclesIn(parameters) : []), ...names.filter((name) => /^hexadecimal[-_]kg$/.test(name))];
}

/** The parameters and additional environment variables for one run of a fence agent. */
export interface FenceInvocation {
  readonly parameters: Readonly<Record<string, string>>;
  readonly environment: Readonly<Record<string, string>>;
}

/** Returns the invocation that hides the password, or `null` if there is no IPMI password or it cannot be hidden. */
export function hideIpmiPassword(
  { agent, parameters }: { readonly agent: string } & Pick<FenceInvocation, 'parameters'>,
  metadata: AgentMetadata | null,
  paths: { readonly wrapper: string; readonly marker: string },
): FenceInvocation | null {
  if (!IPMI_AGENTS.test(agent) || obstaclesIn(parameters).length > 0) return null;
  const advertised = metadata?.parameters.find(({ name }) => PROGRAM.test(name));
  if (metadata !== null && !advertised) return null;
  const entries = Object.entries(parameters);
  // The agent takes the last password and strips trailing spaces. Some versions also strip enclosing quotes, so the quotes
  // stay around the placeholder, and the wrapper sees whether they survived.
  const [passwordName = '', written = ''] = entries.findLast(([name]) => PASSWORD.test(name)) ?? [];
  const [, quote = '', password = ''] = /^("?)(.*)\1$/s.exec(written.trimEnd()) ?? [];
  if (password === '' || /[\n\r\0]/.test(written)) return null;
  const program = entries.find(([name]) => PROGRAM.test(name))?.[1] ?? (advertised?.defaultValue || IPMITOOL);
  return {
    parameters: {
      ...Object.fromEntries(entries.filter(([name]) => !PASSWORD.test(name) && !PROGRAM.test(name))),
      [passwordName]: quote + PLACEHOLDER + quote,
      ipmitool_path: paths.wrapper,
    },
    environment: { NYX_IPMI_PASSWORD: password, NYX_IPMITOOL: program, NYX_IPMITOOL_MARKER: paths.marker },
  };
}
