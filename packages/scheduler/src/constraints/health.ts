/** Converts node health attributes (`#health...`) into node scores. */
import { addScores, INFINITY, parseScore } from '../model/score.ts';
import type { Cluster, Node } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';
import { scoreNode } from '../state/node-scores.ts';

/** Adds the node's health score to every resource's score for that node. */
export function applyHealth(cluster: Cluster, node: Node): void {
  const { options } = cluster.model;
  const strategy = options.nodeHealthStrategy;
  if (strategy === 'none') return;
  const color = (value: string): number => {
    const red = strategy === 'migrate-on-red' || strategy === 'only-green' ? -INFINITY : options.nodeHealthRed;
    const yellow = strategy === 'only-green' ? -INFINITY : strategy === 'migrate-on-red' ? 0 : options.nodeHealthYellow;
    const green = strategy === 'migrate-on-red' || strategy === 'only-green' ? 0 : options.nodeHealthGreen;
    if (value === 'red') return red;
    if (value === 'yellow') return yellow;
    return value === 'green' ? green : (parseScore(value) ?? 0);
  };
  const base = strategy === 'progressive' ? options.nodeHealthBase : 0;
  let score = base;
  for (const [name, value] of node.attributes) {
    if (name.startsWith('#health')) score = addScores(score, color(value));
  }
  if (score === 0) return;
  for (const resource of cluster.resources) {
    // A resource with `allow-unhealthy-nodes` ignores a negative health score but still receives a positive one.
    const counts = score > 0 || !metaFlag(resource.meta, 'allow-unhealthy-nodes', false);
    if (counts) scoreNode(resource, node, score, 'health', strategy);
  }
}

/** Returns the worst value among the node's health attributes, or `green` if it has none. */
export function healthOf(cluster: Cluster, node: Node): 'green' | 'yellow' | 'red' {
  const values = [...node.attributes].filter(([name]) => name.startsWith('#health')).map(([, value]) => value);
  if (cluster.model.options.nodeHealthStrategy === 'none') return 'green';
  if (values.includes('red')) return 'red';
  return values.includes('yellow') ? 'yellow' : 'green';
}
