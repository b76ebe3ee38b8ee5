/** Validates `files` and `monitor-url`. */
import { t } from '@nyx/foundation';
import { toConfiguration } from '../document/to-configuration.ts';
import { normalPath, unshareablePath } from '../model/cluster-paths.ts';
import { isLoopback } from '../model/ip-address.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { type CheckContext, readEntriesOf } from './check-context.ts';
import { readPrimitives } from './found-resources.ts';

/** The monitor of one node must not depend on a floating address, a name server or a certificate. */
function isLocalPage(text: string): boolean {
  const url = URL.parse(text);
  if (url?.protocol !== 'http:' || url.username + url.password !== '') return false;
  return url.hostname === 'localhost' || isLoopback(url.hostname.replace(/^\[|\]$/g, ''));
}

export function checkMonitorUrls({ document, places, problems }: CheckContext): void {
  for (const { path, primitive } of readPrimitives(document)) {
    const { agent, 'monitor-url': url } = primitive;
    if (url === undefined || agent === undefined) continue;
    if (!agent.startsWith('systemd:'))
      problems.report(places.key([...path, 'monitor-url']), {
        code: 'NYX_CONFIG_WRONG_VALUE',
        message: t`\`monitor-url\` applies only to a systemd unit, not to ${agent}`,
        remedy: t`Remove it. Many agents have a parameter for this, such as \`status10url\` of nginx.`,
      });
    else if (!isLocalPage(url))
      problems.report(places.value([...path, 'monitor-url']), {
        code: 'NYX_CONFIG_WRONG_VALUE',
        message: t`\`monitor-url\` must be an HTTP URL on loopback, without a password`,
        remedy: t`Write a URL such as \`http://127.0.0.1:8080/\`.`,
      });
  }
}

export function checkSharedPaths({ document, places, problems }: CheckContext): void {
  const listed = [
    ...readEntriesOf(document.resources).map(([id, { files }]) => ({ path: ['resources', id], files })),
    ...readPrimitives(document).flatMap(({ path, primitive: { files } }) => (path.length > 2 ? { path, files } : [])),
  ].filter(({ files }) => files !== undefined);
  if (listed.length === 0 || problems.hasErrors()) return;
  const configuration = toConfiguration(document as DocumentValue);
  for (const { path, files } of listed) {
    for (const [index, file = ''] of [files].flat().entries()) {
      const message = unshareablePath(configuration, normalPath(file));
      if (message === null) continue;
      problems.report(places.value([...path, 'files', ...(typeof files === 'string' ? [] : [index])]), {
        code: 'NYX_CONFIG_WRONG_VALUE',
        message,
        remedy: t`List only files of which each node has its own copy, such as the configuration of a server.`,
      });
    }
  }
}
