/** Issues the certificate of an API that a test starts. */
import { serveIssue } from '../src/io/issue-certificate.ts';

await serveIssue();
