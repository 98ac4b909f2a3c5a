/**
 * The title and step count of each lesson in earlier releases, in order. Saved progress and links
 * identify a lesson by its title.
 */
export const FORMER: readonly (readonly [title: string, steps: number])[] = [
  ['Nobody is in charge. Who keeps my cart, and how is it found?', 7],
  ['A machine with Ann’s cart dies at checkout. Does she get an error?', 6],
  ['The dead machine is back. Who tells it what it missed?', 6],
  ['Three copies of everything: what do I pay for them?', 6],
  ['R + W > N. So does every read see the last write?', 7],
  ['Ann changes one cart in two places at once. What is in it?', 6],
  ['One ticket is left, and two people buy it. Who gets it?', 5],
  ['One copy slept through a write. Who notices, and when?', 5],
  ['The shop grows. What happens when I add a machine?', 6],
  ['A new machine is here. How does everybody hear of it, when nobody tells everybody?', 6],
  ['How does a node find out that another node is dead?', 7],
  ['A read takes 9 ms on average. Why do some customers still complain?', 6],
  ['Two people write to one cart and never read. What is left?', 6],
];
