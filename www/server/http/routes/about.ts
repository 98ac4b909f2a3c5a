/** `GET /` and `GET /openapi.json`: a server's description of itself. */

import { json, text } from '../answer.ts';
import { asJson } from '../openapi.ts';
import type { Json, Route } from '../route.ts';

/** `describe` receives these two routes and returns the whole server's OpenAPI description. */
export function aboutRoutes(
  summary: string,
  describe: (own: Route<unknown>[]) => Json | Promise<Json>,
): Route<unknown>[] {
  const routes: Route<unknown>[] = [
    {
      path: '/',
      isPublic: true,
      get: {
        summary: 'Identify the server',
        responses: { 200: { description: 'One line of text', content: { 'text/plain': {} } } },
        handle: () => text(`Dynamo Playground: ${summary}`),
      },
    },
    {
      path: '/openapi.json',
      isPublic: true,
      get: {
        summary: 'Describe the API',
        responses: { 200: { description: 'This document', content: asJson({ type: 'object' }) } },
        handle: async () => json(await describe(routes)),
      },
    },
  ];
  return routes;
}
