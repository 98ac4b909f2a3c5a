/** The task, and the hints that lead from the union to an observed-remove set. */

import { html, type TemplateResult } from 'lit';

export const TASK = html`<section class="lab-task" aria-labelledby="lab-task">
  <h2 id="lab-task">Your task</h2>
  <p>After a network partition, Dynamo returns all concurrent versions of a cart (its
    <em>siblings</em>), and the application merges them. This code takes their union, so removed
    items come back.</p>
  <p>Change the code so that <b>a remove cancels only the adds that it has seen</b>. Every change
    is a get, your <code>merge</code>, your <code>add</code> or <code>remove</code>, and a put.</p>
</section>`;

export const HINTS: readonly TemplateResult[] = [
  html`Compare the siblings <code>[]</code> and <code>["eggs"]</code>. Did one client remove the
    eggs, or did the other add them? No merge can tell, so the cart itself must store more.`,
  html`Record removals instead of forgetting them. Try two lists, <code>added</code> and
    <code>removed</code>, that only grow. Merge each by union, and let <code>items</code> subtract
    one from the other. Remember that <code>merge([])</code> must return an empty cart.`,
  html`With two lists of names, a removed item can never return. The cart has to tell one add of
    eggs from another. That is what <code>id</code> is for: store each add under its id.`,
  html`Let <code>remove</code> record the ids of all adds of that item in the cart it was given.
    A concurrent add has an id that the remove has not seen, so it survives.`,
  html`One cart that works is <code>{ adds: { k42: "eggs" }, removed: ["k42"] }</code>. Merge both
    fields by union. An item is in the cart if any of its ids is not in <code>removed</code>. This
    is an <em>observed-remove set</em>.`,
];

export const SOLVED = html`Your cart behaves as an add-wins set, a conflict-free replicated data
  type (CRDT). One question remains: when could it safely forget a removal?`;
