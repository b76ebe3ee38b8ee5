/** The thread of the manager that reads documents and plans for callers, with what this host can tell of a document. */
import { hostname } from 'node:os';
import { serveAdvice } from '@nyx/crm/advice';
import { hostFiles } from '@nyx/doctor/host-files';
import { timingProblem } from './local-configuration.ts';

serveAdvice({ hostName: hostname(), files: hostFiles, checkTiming: timingProblem });
