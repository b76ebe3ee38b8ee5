/** Reads and writes libpq's connection strings. See "Connection Strings" in the PostgreSQL manual. */

export type Connection = Readonly<Record<string, string>>;

const PAIR = /(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|((?:[^\s\\]|\\.)*))/g;
const URI = /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^/?]*)[^?]*(?:\?(.*))?$/;

export function parseConnection(text: string): Connection {
  const uri = text.match(URI);
  if (uri === null) {
    const pairs = [...text.matchAll(PAIR)];
    return Object.fromEntries(pairs.map(([, key, inQuotes, bare]) => [key, unescaped(inQuotes ?? bare ?? '')]));
  }
  const [, user = '', password = '', servers = '', query = ''] = uri;
  const parts = servers.split(',').map((server) => server.match(/^\[?(.*?)\]?(?::(\d+))?$/) ?? []);
  const [host, port] = [1, 2].map((place) => parts.map((part) => part[place] ?? '').join());
  const pairs = [...Object.entries({ user, password, host, port }), ...query.split('&').map((pair) => pair.split('='))];
  return Object.fromEntries(pairs.flatMap(([key, value]) => (value ? [[key, decodeURIComponent(value)]] : [])));
}

const unescaped = (text: string): string => text.replace(/\\(.)/g, '$1');

export const formatConnection = (connection: Connection): string =>
  Object.entries(connection)
    .map(([key, value]) => `${key}='${value.replace(/['\\]/g, '\\$&')}'`)
    .join(' ');
