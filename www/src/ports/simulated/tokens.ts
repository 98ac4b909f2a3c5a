/** The whiteboard's four placements of tokens. */

import { TOKEN_CHOICES, type TokenChoice } from '../../state/board-steps';
import type { ScenarioJson } from '../../state/content/scenarios';
import { NEW_WHITEBOARD } from '../../state/whiteboard-runs';
import { configOf, foundersOf, newWhiteboard } from './founders';

/** With it, one random token each gives six nodes very different loads, and 64 give them similar ones. */
const RANDOM_SEED = 'teal-907';

const countOf = (choice: TokenChoice): number => (typeof choice === 'number' ? choice : 1);

/** Returns the settings of a board with other tokens. Its nodes keep their names. */
export function withTokens(
  scenario: ScenarioJson,
  choice: TokenChoice,
): Pick<ScenarioJson, 'config' | 'seed'> {
  const { hash_space, partitioning, ...config } = configOf(scenario);
  const nodes = foundersOf(scenario).map(({ tokens, ...node }) => node);
  if (choice !== 'even') {
    const random = { strategy: 1, tokens_per_node: countOf(choice) } as const;
    return { seed: RANDOM_SEED, config: { ...config, nodes, partitioning: random } };
  }
  const even = foundersOf(newWhiteboard(nodes.length));
  const placed = nodes.map((node, i) => ({ ...node, tokens: even[i]?.tokens }));
  const space = configOf(NEW_WHITEBOARD).hash_space;
  return { seed: NEW_WHITEBOARD.seed, config: { ...config, nodes: placed, hash_space: space } };
}

/** Returns nothing if the board has some other placement, as a lesson's copy may. */
export function tokensOf(scenario: ScenarioJson): TokenChoice | undefined {
  const placementOf = (one: Pick<ScenarioJson, 'config'>): string => {
    const { hash_space, partitioning } = configOf(one);
    const tokens = foundersOf(one as ScenarioJson).map((node) => node.tokens);
    return JSON.stringify([
      hash_space,
      tokens,
      partitioning?.strategy,
      partitioning?.tokens_per_node,
    ]);
  };
  return TOKEN_CHOICES.find(
    (it) => placementOf(withTokens(scenario, it)) === placementOf(scenario),
  );
}
