/** Reads cluster options from a CIB, under both their current and their deprecated names. */
import { type ClusterOptions, DEFAULT_OPTIONS } from '../model/options.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import { attributeBlocks, mergeBlocks } from './attribute-blocks.ts';
import { type CibDocument, readBoolean, readInterval } from './document.ts';
import { childOf } from './xml-tree.ts';

/** The deprecated names of each option, keyed by its current name. */
const OLDER_NAMES: Readonly<Record<string, readonly string[]>> = {
  'fencing-enabled': ['stonith-enabled', 'stonith_enabled'],
  'fencing-action': ['stonith-action', 'stonith_action'],
  'fencing-timeout': ['stonith-timeout'],
  'fencing-watchdog-timeout': ['stonith-watchdog-timeout'],
  'no-quorum-policy': ['no_quorum_policy'],
  'symmetric-cluster': ['symmetric_cluster'],
  'startup-fencing': ['startup_fencing'],
  'maintenance-mode': ['maintenance_mode'],
  'default-action-timeout': ['default_action_timeout'],
  'is-managed-default': ['is_managed_default'],
  'default-resource-stickiness': ['default_resource_stickiness'],
};

/**
 * Returns the raw values of the cluster options. A value set under a deprecated name also appears under the current
 * name.
 */
export function readWrittenOptions(document: CibDocument): Readonly<Record<string, string>> {
  const written: Record<string, string> = {};
  const section = childOf(childOf(document.root, 'configuration'), 'crm_config');
  const blocks = attributeBlocks(document, [section], 'cluster_property_set', 'cib-bootstrap-options');
  mergeBlocks(written, blocks, document.clock);
  for (const [name, older] of Object.entries(OLDER_NAMES)) {
    for (const alias of older) {
      const value = written[alias];
      if (value !== undefined) written[name] ??= value;
    }
  }
  return written;
}

const NO_QUORUM = ['stop', 'freeze', 'ignore', 'demote'] as const;
const PLACEMENT = ['default', 'utilization', 'minimal', 'balanced'] as const;
const HEALTH = ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'] as const;

const oneOf = <Word extends string>(words: readonly Word[], text: string | undefined, fallback: Word): Word =>
  words.find((word) => word === text) ?? fallback;

/** `timeout` is that of the operation defaults. */
export function readOptions(written: Readonly<Record<string, string>>, timeout?: string): ClusterOptions {
  const flag = (name: string, fallback: boolean): boolean => readBoolean(written[name], fallback);
  const health = (name: string, fallback: number): number => {
    const text = written[name];
    if (text === 'red') return -INFINITY;
    return text === undefined || text === 'yellow' || text === 'green' ? fallback : (parseScore(text) ?? fallback);
  };
  return {
    noQuorumPolicy: oneOf(NO_QUORUM, written['no-quorum-policy'], 'stop'),
    symmetricCluster: flag('symmetric-cluster', true),
    maintenanceMode: flag('maintenance-mode', false),
    fencingEnabled: flag('fencing-enabled', true),
    startFailureIsFatal: flag('start-failure-is-fatal', true),
    placementStrategy: oneOf(PLACEMENT, written['placement-strategy'], 'default'),
    nodeHealthStrategy: oneOf(HEALTH, written['node-health-strategy'], 'none'),
    nodeHealthBase: health('node-health-base', 0),
    nodeHealthGreen: health('node-health-green', 0),
    nodeHealthYellow: health('node-health-yellow', 0),
    nodeHealthRed: health('node-health-red', -INFINITY),
    defaultOperationTimeoutMs:
      readInterval(timeout ?? written['default-action-timeout']) || DEFAULT_OPTIONS.defaultOperationTimeoutMs,
  };
}
