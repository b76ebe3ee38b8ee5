/** Serializes a configuration as YAML. */

import { toDocument } from '../src/document/to-document.ts';
import { writeDocument } from '../src/document/write-document.ts';
import type { ClusterConfiguration } from '../src/model/cluster-configuration.ts';

export const renderConfiguration = (configuration: ClusterConfiguration): string =>
  writeDocument(toDocument(configuration));
