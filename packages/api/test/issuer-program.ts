/** The entry point of the certificate issuer thread in tests. */
import { serveIssue } from '../src/io/issue-certificate.ts';

await serveIssue();
