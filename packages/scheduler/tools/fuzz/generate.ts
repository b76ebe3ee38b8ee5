/**
 * Generates random clusters as Pacemaker CIBs. The same seed gives the same CIB.
 *
 * Used by the differential fuzzer and by the property tests.
 */
import { addDetails } from './add-details.ts';
import { Draw } from './draw.ts';
import { type Element, element, write } from './element.ts';
import { makeConstraints, makeTopology } from './generate-constraints.ts';
import { makeNodes } from './generate-nodes.ts';
import { makeOptions } from './generate-options.ts';
import { makeResources } from './generate-resources.ts';
import { makeStatus } from './generate-status.ts';
import type { Layout } from './layout.ts';
import { THEMES, type Theme } from './themes.ts';

/** The current time in every generated cluster. */
export const GENERATED_NOW_MS = Date.UTC(2026, 6, 1);

/** The attributes of the `cib` element in a generated cluster that has quorum. */
export const CIB_ATTRIBUTES = {
  crm_feature_set: '3.16.1',
  'validate-with': 'pacemaker-3.9',
  epoch: 1,
  num_updates: 1,
  admin_epoch: 0,
  'have-quorum': 1,
  'dc-uuid': 1,
  'execution-date': GENERATED_NOW_MS / 1000,
};

export interface GeneratedCluster {
  readonly seed: number;
  /** The CIB as a tree, which `write` serializes. */
  readonly root: Element;
  readonly cib: string;
  readonly nowMs: number;
  /** The sorted names of the features that the cluster uses. */
  readonly features: readonly string[];
}

/** Returns the cluster for a seed: two to eight nodes with a random configuration and status. */
export function generateCluster(seed: number, theme: Theme | null = null): GeneratedCluster {
  const draw = new Draw(seed, theme);
  const options = makeOptions(draw);
  const { laid, nodes } = makeNodes(draw, options.placement);
  const layout: Layout = {
    draw,
    nowSeconds: GENERATED_NOW_MS / 1000,
    nodes: laid,
    resources: [],
    fencing: options.fencing,
    timeoutMs: options.timeoutMs,
  };
  const resources = element('resources', {}, makeResources(layout, options.placement));
  const constraints = makeConstraints(layout, options.symmetric);
  const topology = makeTopology(layout);
  const status = makeStatus(layout);
  const configuration = element('configuration', {}, [
    options.crmConfig,
    nodes,
    resources,
    constraints,
    ...topology,
    ...options.defaults,
  ]);
  addDetails({ draw, configuration, nowSeconds: layout.nowSeconds });
  const root = element('cib', { ...CIB_ATTRIBUTES, 'have-quorum': options.quorate ? 1 : 0 }, [configuration, status]);
  return { seed, root, cib: write(root), nowMs: GENERATED_NOW_MS, features: [...draw.features].sort() };
}

/** Returns the cluster for a seed, which also selects the theme. Half of the seeds have none. */
export function generateWithAnyTheme(seed: number): GeneratedCluster {
  const themes = Object.keys(THEMES) as Theme[];
  return generateCluster(seed, themes[seed % (2 * themes.length)] ?? null);
}
