/**
 * Unpacks and searches the explored graphs that the page carries.
 * @import {Facts, Graph, Packed} from 'tern/packed.js'
 * @import {Found} from 'tern/types.js'
 */
import { tight } from 'tern/words.js';

/** @type {Map<Packed | undefined, Graph>} */
const unpacked = new Map();

/** Returns a graph, if it has been unpacked. @param {Packed | undefined} packed */
export const graphOf = packed => unpacked.get(packed);

/** @param {Packed} packed */
export async function unpack(packed) {
  const graph = await inflate(packed);
  unpacked.set(packed, graph);
  return graph;
}

/** @param {Packed} packed @returns {Promise<Graph>} */
export async function inflate(packed) {
  const text = atob(packed.packed);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return withOffsets(await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).json());
}

/** Moves the targets of a compact graph into its states. @param {Graph} graph @returns {Graph} */
function withOffsets({ targets, ...graph }) {
  if (!targets) return graph;
  const used = targets.map(() => 0);
  const last = targets.map(() => 0);
  const states = graph.states.map((compact, state) => {
    const row = [compact[0]];
    for (const action of compact.slice(1)) {
      last[action] += targets[action][used[action]++];
      row.push(action, last[action] - state);
    }
    return row;
  });
  return { ...graph, states };
}

/** @param {Graph} graph @param {number} state */
export const factsOf = (graph, state) => graph.facts[graph.states[state][0]];

/** Returns the steps of a state, each with its action and its target. @param {Graph} graph @param {number} state */
export function stepsOf(graph, state) {
  const row = graph.states[state];
  const steps = [];
  for (let i = 1; i < row.length; i += 2) steps.push({ action: graph.actions[row[i]], to: state + row[i + 1] });
  return steps;
}

/** @param {Graph} graph @param {number} state @param {string} title */
export const stepOf = (graph, state, title) => stepsOf(graph, state).find(step => tight(step.action.title) === tight(title));

/**
 * Returns the test for a goal: one of the graph's predicates, `PROPERTY holds` or `PROPERTY fails`. An empty goal stands
 * for any violation.
 * @param {Graph} graph
 * @param {string} goal
 * @returns {((facts: Facts) => boolean) | undefined}
 */
export function testOf(graph, goal) {
  if (!goal) return facts => facts.violated.length > 0;
  const known = graph.goals.findIndex(it => it.trim() === goal.trim());
  if (known >= 0) return facts => facts.goals[known];
  const [, name, truth] = /^(.*) (holds|fails)$/.exec(goal) ?? [];
  const property = graph.properties.findIndex(it => it.name === name);
  return property < 0 ? undefined : facts => facts.properties[property] === (truth === 'holds');
}

/** Whether one state or step can violate a property of this kind. @param {string} kind */
export const isSafety = kind => ['always', 'noDeadlock', 'everyStep'].includes(kind);

/** @param {string} goal */
export const unknownGoal = goal => `This page was not built with the goal “${goal}”. Add it with tern page --goal.`;

/**
 * Searches breadth first for a goal, from the state after some steps. The result is `complete` unless the search has
 * passed a state whose steps the graph lacks.
 * @param {Graph} graph
 * @param {string[]} steps
 * @param {string} goal
 * @returns {Found}
 */
export function shortest(graph, steps, goal) {
  const test = testOf(graph, goal);
  if (!test) return { found: false, way: [], states: 0, problem: unknownGoal(goal) };
  const start = steps.reduce((state, title) => stepOf(graph, state, title)?.to ?? state, 0);
  /** @type {Map<number, {from: number, title: string} | null>} A map is iterated in the order of insertion, so it is also the queue. */
  const reached = new Map([[start, null]]);
  let complete = true;
  let thrown = 0;
  let beyond = 0;
  for (const state of reached.keys()) {
    const facts = factsOf(graph, state);
    if (test(facts)) {
      const way = [];
      for (let step = reached.get(state); step; step = reached.get(step.from)) way.push(step.title);
      return { found: true, way: way.reverse(), states: reached.size, complete };
    }
    complete &&= !facts.partial;
    if (facts.violated.some(it => it.startsWith('The protocol throws '))) thrown++;
    if (facts.cut) beyond++;
    for (const { action, to } of stepsOf(graph, state)) if (!reached.has(to)) reached.set(to, { from: state, title: action.title });
  }
  return { found: false, way: [], states: reached.size - beyond - thrown, complete, bounded: beyond > 0, ...(thrown && { threw: true }) };
}
