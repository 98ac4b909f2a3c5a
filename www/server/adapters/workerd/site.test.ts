import { expect, test } from 'vitest';
import { siteResponse } from './site.ts';

test('the redirect to a folder keeps the query', async () => {
  // A disk service lists a folder as JSON.
  const folder = { fetch: async () => Response.json([]) } as unknown as Fetcher;
  const request = new Request('http://localhost/manual/reference?q=zones');
  const response = await siteResponse(request, folder);
  expect(response?.status).toBe(307);
  expect(response?.headers.get('Location')).toBe('./reference/?q=zones');
});
