/** The goals that the page can search for in an explored graph. */
import { html } from 'lit-html';
import { packedOf } from 'tern/data.js';
import { taskWith } from 'tern/exercise.js';
import { graphOf, isSafety } from 'tern/graph.js';
import { text } from 'tern/prose.js';
import { state } from 'tern/state.js';

/** Returns the graph of the current run, unless it is a run of Ceph's kernel or a trace. */
export const currentGraph = () => graphOf(packedOf(state.place));

/** Renders a list of the current graph's goals. @param {string} id @param {string} first the text of a first entry without a goal */
export function goalChoice(id, first) {
  const { properties = [], goals: predicates = [] } = currentGraph() ?? {};
  const goals = new Map([['', first]]);
  for (const { name, kind } of properties) {
    if (isSafety(kind)) goals.set(`${name} fails`, `a violation of ${name}`);
    if (kind === 'sometimes') goals.set(`${name} holds`, `a state with ${name}`);
  }
  for (const goal of predicates) if (!goals.has(goal)) goals.set(goal, taskWith(state.place, goal)?.text.map(text).join(' ') ?? goal);
  return html`<select id=${id} data-key=${id}>${[...goals].map(([goal, words]) => html`<option value=${goal}>${words}</option>`)}</select>`;
}
