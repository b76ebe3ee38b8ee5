/** Serializes a configuration as YAML. */
import type { ClusterConfiguration } from '../../src/configuration/cluster-configuration.ts';
import { toDocument } from '../../src/configuration/to-document.ts';
import { writeDocument } from '../../src/configuration/write-document.ts';

export const renderConfiguration = (configuration: ClusterConfiguration): string =>
  writeDocument(toDocument(configuration));
