/** `GET incidents`: the event log and the saved outages, grouped from cause to recovery. */
import { Incident, IncidentDetail, IncidentQuery } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import { Listing } from '../http/schemas.ts';
import { checkEventFilter } from '../server/event-filter.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const incidentRoutes: RoutePlugin = async (app, { history }) => {
  app.get(
    '/incidents',
    {
      schema: {
        operationId: 'listIncidents',
        summary: 'List the incidents, newest first',
        description: 'An incident is a fault or a change, together with all events up to the recovery.',
        tags: ['events'],
        querystring: IncidentQuery,
        response: { 200: Listing('incidents', Incident) },
      },
    },
    async (request) => {
      checkEventFilter(history(), request.query);
      return { incidents: forReader(request, () => history().incidents(request.query)) };
    },
  );
  app.get(
    '/incidents/:id',
    {
      schema: {
        operationId: 'getIncident',
        summary: 'Get an incident with its timeline and events',
        tags: ['events'],
        params: Type.Object({ id: Type.Integer({ minimum: 1, description: 'The `seq` of any of its events.' }) }),
        response: { 200: IncidentDetail },
      },
    },
    async (request) => {
      const { id } = request.params;
      const incident = forReader(request, () => history().incident(id));
      if (incident) return incident;
      throw new NyxError('NYX_API_UNKNOWN_INCIDENT', t`No stored incident contains the event ${id}.`);
    },
  );
};
