/** Worker thread of the manager that issues this node's TLS certificate and exits. */
import { serveIssue } from '@nyx/api/issuer';

await serveIssue();
