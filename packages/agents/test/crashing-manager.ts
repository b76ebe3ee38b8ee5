/** Runs one resource agent or fence agent until this process is killed, to simulate a manager crash. */
import { silentLog } from '@nyx/foundation';
import { createAgents, type FenceRequest, type OperationRequest } from '../src/index.ts';
import { clocks } from './agent-fixture.ts';

const [runDirectory = '', agentDirectory = '', controlGroup = '', text = ''] = process.argv.slice(2);
const directories = { runDirectory, ocfRoots: [agentDirectory], fenceDirectories: [agentDirectory] };
const { executor, fencing } = createAgents({ ...directories, controlGroup, log: silentLog, ...clocks });
const request = JSON.parse(text) as OperationRequest | FenceRequest;
await ('device' in request ? fencing.execute(request) : executor.execute(request));
