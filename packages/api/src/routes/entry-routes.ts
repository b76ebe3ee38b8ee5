/** Routes under `configuration` that list, compare and draft single entries. They change nothing. */

import { EditableEntries, EntryDifference, EntryDraftAnswer, EntryDraftRequest } from '@nyx/contract';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import { Listing } from '../http/schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const entryRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/configuration/entries',
    {
      schema: {
        operationId: 'listConfigurationEntries',
        summary: 'List the resources, fence devices and constraints with their settings',
        tags: ['configuration'],
        response: { 200: EditableEntries },
      },
    },
    async ({ caller }) => service.editor.entries(caller),
  );

  app.post(
    '/configuration/draft',
    {
      schema: {
        operationId: 'draftConfiguration',
        summary: 'Preview a change of one entry, and get the edited configuration',
        description: 'To apply the proposal, store its secrets, and then send its `data` to `PUT configuration`.',
        tags: ['configuration'],
        body: EntryDraftRequest,
        response: { 200: EntryDraftAnswer },
      },
    },
    async ({ body, caller, headers }) => forReader({ headers }, () => service.editor.draft(body, caller)),
  );

  app.get(
    '/configuration/versions/:version/changes',
    {
      schema: {
        operationId: 'listConfigurationChanges',
        summary: 'List the entries that a version added, changed or removed',
        description: 'Needs the previous version, so it fails for the oldest version in the history.',
        tags: ['configuration'],
        params: Type.Object({ version: Type.Integer({ minimum: 1 }) }),
        response: { 200: Listing('changes', EntryDifference) },
      },
    },
    async ({ params, caller }) => ({ changes: await service.editor.differences(params.version, caller) }),
  );
};
