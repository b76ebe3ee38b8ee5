/** The Prometheus text format: metric families, each preceded by its HELP and TYPE lines. */

export type Labels = Readonly<Record<string, string | number | boolean>>;
export type Sample = readonly [Labels, number];

/** The format has no escape for other control characters, and a terminal would obey them. */
const escapeLabel = (value: string): string =>
  value
    .replaceAll('\\', '\\\\')
    .replaceAll('"', '\\"')
    .replaceAll('\n', '\\n')
    .replace(/[\p{Cc}\p{Cf}]/gu, '\ufffd');

const formatLabels = (labels: Labels): string => {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeLabel(String(value))}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
};

const formatValue = (value: number): string =>
  Math.abs(value) === Number.POSITIVE_INFINITY ? `${value > 0 ? '+' : '-'}Inf` : String(value);

/** Formats a metric family. Each sample must have a distinct set of labels. */
export function family(
  name: string,
  type: 'gauge' | 'counter' | 'untyped',
  help: string,
  samples: readonly Sample[],
): string {
  const lines = samples.map(([labels, value]) => `${name}${formatLabels(labels)} ${formatValue(value)}`);
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines].join('\n');
}

/** Formats a gauge with a single sample and no labels. */
export const gauge = (name: string, help: string, value: number | boolean): string =>
  family(name, 'gauge', help, [[{}, Number(value)]]);
