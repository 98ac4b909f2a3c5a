/** The calls of the counterexample search in an experiments engine. */

import { Search } from '../../pkg/dynamo_swarm.js';
import { type SearchAnswer, step } from '../../shared/search';
import type { SearchCalls } from './protocol';

/** By id: an engine can take part in several searches at once. */
const searches = new Map<number, Search>();

function opened(id: number): Search {
  const search = searches.get(id);
  if (!search) throw new Error('The search has ended.');
  return search;
}

export const SEARCH_HANDLERS: {
  [K in keyof SearchCalls]: (args: SearchCalls[K]['in']) => SearchCalls[K]['out'];
} = {
  searchOpen({ id, scenario, options }) {
    // Engines that run on the page's thread share this module, and so one copy.
    if (!searches.has(id)) searches.set(id, new Search(scenario, JSON.stringify(options)));
    return null;
  },
  searchStep: ({ id, tally, wanted }) => step(opened(id), tally, wanted),
  searchWork: ({ id, job }) => opened(id).work(job),
  searchResult: ({ id }) => JSON.parse(opened(id).result()[0]) as SearchAnswer,
  searchClose({ id }) {
    searches.get(id)?.free();
    searches.delete(id);
    return null;
  },
};
