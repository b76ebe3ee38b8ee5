/** The thread of the manager that issues a certificate for this node, and ends. */
import { serveIssue } from '@nyx/api/issuer';

await serveIssue();
