/**
 * The manager's query worker thread. It validates configurations against this host and computes transitions for API
 * queries.
 */
import { hostname } from 'node:os';
import { serveQueries } from '@nyx/crm/query-worker';
import { hostFiles } from '@nyx/doctor/host-files';
import { timingProblem } from './local-configuration.ts';

serveQueries({ hostName: hostname(), files: hostFiles, checkTiming: timingProblem });
