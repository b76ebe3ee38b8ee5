/**
 * Replaces host names under `links` with addresses. That happens once, before a configuration reaches the cluster, so
 * a running cluster never depends on DNS (decision 0073).
 */
import { isMap, isScalar, isSeq } from 'yaml';
import { isHostName } from '../model/ip-address.ts';
import { syntaxTreeOf } from './parse-yaml.ts';

function namedLinks(document: string): readonly { name: string; start: number; end: number }[] {
  const { contents, errors } = syntaxTreeOf(document);
  const nodes: unknown = errors.length === 0 && isMap(contents) ? contents.get('nodes') : null;
  return (isMap(nodes) ? nodes.items : []).flatMap(({ value: node }) => {
    const links = isMap(node) ? node.get('links') : null;
    return (isSeq(links) ? links.items : []).flatMap((link) =>
      isScalar(link) && link.range && typeof link.value === 'string' && isHostName(link.value)
        ? [{ name: link.value, start: link.range[0], end: link.range[1] }]
        : [],
    );
  });
}

/** Returns the host names that a configuration uses as link addresses. The configuration may be invalid. */
export const linkNames = (document: string): readonly string[] => namedLinks(document).map(({ name }) => name);

/** Replaces each link name that `addresses` knows. Comments and line numbers stay the same. */
export const withLinkAddresses = (document: string, addresses: ReadonlyMap<string, string>): string =>
  namedLinks(document).reduceRight((text, { name, start, end }) => {
    const address = addresses.get(name);
    if (address === undefined) return text;
    return text.slice(0, start) + (address.includes(':') ? `"${address}"` : address) + text.slice(end);
  }, document);
