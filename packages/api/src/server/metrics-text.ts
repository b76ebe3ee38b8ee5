/** The text format of Prometheus: families of samples, each with its help and type before it. */

export type Labels = Readonly<Record<string, string | number | boolean>>;
export type Sample = readonly [Labels, number];

const escapeLabel = (value: string): string =>
  value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');

const formatLabels = (labels: Labels): string => {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeLabel(String(value))}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
};

const formatValue = (value: number): string =>
  Math.abs(value) === Number.POSITIVE_INFINITY ? `${value > 0 ? '+' : '-'}Inf` : String(value);

/** A family of samples, whose labels must differ. */
export function family(
  name: string,
  type: 'gauge' | 'counter' | 'untyped',
  help: string,
  samples: readonly Sample[],
): string {
  const lines = samples.map(([labels, value]) => `${name}${formatLabels(labels)} ${formatValue(value)}`);
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines].join('\n');
}

/** A family of one sample without labels. */
export const gauge = (name: string, help: string, value: number | boolean): string =>
  family(name, 'gauge', help, [[{}, Number(value)]]);
