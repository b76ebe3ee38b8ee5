/** The entry point of the certificate issuer thread in tests. */
import { serveIssue } from '../src/tls/issue-certificate.ts';

await serveIssue();
