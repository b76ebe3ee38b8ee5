/** Reads from the output of `nginx -T` what a start needs beyond the configuration: its logs and its ports. */

/** Returns the words of each directive. Runs in linear time on any input. */
export const directivesIn = (configuration: string): readonly (readonly string[])[] =>
  configuration
    .replaceAll(/#.*/g, '')
    .split(/[;{}]/)
    .map((statement) => statement.replaceAll(/["']/g, '').trim().split(/\s+/));

/** Returns the files that nginx creates at its start. A name with a variable is opened only for a request. */
export const createdFiles = (configuration: string): readonly string[] =>
  directivesIn(configuration).flatMap(([name = '', path = '']) =>
    ['access_log', 'error_log', 'pid'].includes(name) && path.startsWith('/') && !path.includes('$') ? path : [],
  );

const ENDPOINT = /^(?:(\*|[\d.]+|\[[\da-f:.]+\])(?:%\S+)?:)?(\d+)$/i;
const ANY = ['0.0.0.0', '[::]'];

/** Returns an endpoint of a `listen` directive that one of the sockets in the output of `ss -Hltn` occupies. */
export function occupiedEndpoint(configuration: string, sockets: string): string | undefined {
  const taken = sockets.split('\n').flatMap((line) => ENDPOINT.exec(line.trim().split(/\s+/)[3] ?? '')?.[0] ?? []);
  const isOccupied = (endpoint: string): boolean => {
    const [, written = '*', port] = ENDPOINT.exec(endpoint) ?? [];
    const wanted = written === '*' ? '0.0.0.0' : written;
    return taken.some((each) => {
      const [, address = '', itsPort] = ENDPOINT.exec(each) ?? [];
      const isSameFamily = address.startsWith('[') === wanted.startsWith('[');
      const overlaps = address === wanted || ANY.includes(address) || ANY.includes(wanted);
      // `ss` prints a star for a socket that has both families.
      return itsPort === port && (address === '*' || (isSameFamily && overlaps));
    });
  };
  return directivesIn(configuration).find(
    ([name, endpoint = '', ...flags]) =>
      name === 'listen' && !flags.some((flag) => ['udp', 'quic', 'reuseport'].includes(flag)) && isOccupied(endpoint),
  )?.[1];
}
