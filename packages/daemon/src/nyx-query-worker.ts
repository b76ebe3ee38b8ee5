/**
 * The manager's query worker thread. It validates configurations against this host and computes transitions for API
 * queries.
 */

import { serveQueries } from '@nyx/crm/query-worker';
import { hostFiles } from '@nyx/doctor/host-files';
import { thisHost } from '@nyx/doctor/this-host';
import { keepMessagesAsData } from '@nyx/foundation';
import { timingProblem } from './local-configuration.ts';

keepMessagesAsData();
serveQueries({ host: thisHost(), files: hostFiles, checkTiming: timingProblem });
