/** Finds and installs the S3 servers for the witness tests. Debian has none, so they come from conda-forge. */
import { findProgram } from '../packages.ts';
import { requireCommand } from '../system-command.ts';

const PREFIX = '/opt/nyx-lab-s3';
/** The versions are fixed, because the tests expect this SeaweedFS to pass the proof and this MinIO to fail it. */
const PACKAGES = ['seaweedfs=4.18', 'minio-server=2025.01.20.14.49.07'];

export const S3_PROGRAMS = { seaweedfs: `${PREFIX}/bin/weed`, minio: `${PREFIX}/bin/minio` };

/** Installs the servers if they are missing. Without micromamba, only prints a notice. */
export async function installS3Servers(): Promise<void> {
  if (Object.values(S3_PROGRAMS).every(findProgram)) return;
  const micromamba = findProgram('micromamba');
  if (micromamba === null) process.stderr.write('micromamba is not installed, so the S3 tests will be skipped.\n');
  else await requireCommand(micromamba, ['create', '-y', '-q', '-p', PREFIX, '-c', 'conda-forge', ...PACKAGES]);
}
