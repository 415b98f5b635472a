/**
 * Fetches states and searches from `tern serve`. Its graph begins with the initial state, and grows with the reader's runs.
 * @import {Graph} from 'tern/packed.js'
 * @import {Found, Question} from 'tern/types.js'
 */
import { data } from 'tern/data.js';
import { factsOf, inflate, stepOf, stepsOf } from 'tern/graph.js';
import { tight } from 'tern/words.js';

/** The time limit of a request. The server waits for other requests for 20 seconds, and then works for 10. */
const SECONDS = 60;

/** Returns the server's answer, or throws an error with the reason why there is none. @param {string} path @param {object} request */
async function post(path, request) {
  const response = await fetch(path, { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(SECONDS * 1000) }).catch(error => {
    throw new Error(error.name === 'TimeoutError' ? `The server has not answered within ${SECONDS} seconds. If tern serve is suspended, let it go on, and try again.`
      : 'The server does not answer. Start tern serve again, and open its new address.');
  });
  if (response.status === 403) throw new Error('Another server answers at this address now, and may run other code. Open the address that it has printed.');
  const answer = response.ok ? await response.json() : { problem: await response.text() };
  if (answer.problem) throw new Error(answer.problem);
  return answer;
}

/**
 * Finds the first of these steps that leads to a state which has yet to be fetched.
 * @param {Graph | undefined} graph @param {string[]} steps
 * @returns {{index: number, from: number} | undefined} the position of the step, and the state before it
 */
export function gap(graph, steps) {
  if (!graph || !data.served) return undefined;
  for (let index = 0, from = 0; index < steps.length; index++) {
    const step = stepOf(graph, from, steps[index]);
    if (!step) break;
    if (factsOf(graph, step.to).partial) return { index, from };
    from = step.to;
  }
  return undefined;
}

/** Adds the states along these steps to the graph. @param {Graph} graph @param {string[]} steps */
export async function extend(graph, steps) {
  for (let asked; (asked = gap(graph, steps));) {
    const part = await inflate(await post('steps', { steps, known: asked.index + 1 }));
    if (part.states.length < 2) throw new Error('The server has another protocol than this page. Reload the page.');
    if (gap(graph, steps)?.index !== asked.index) continue; // another request has brought this state
    const title = tight(steps[asked.index]);
    const position = stepsOf(graph, asked.from).findIndex(it => tight(it.action.title) === title);
    graph.states[asked.from][2 * position + 2] = graph.states.length - asked.from;
    append(graph, part);
  }
}

/** Appends the states of a part, and renumbers their facts, actions and messages. @param {Graph} graph @param {Graph} part */
function append(graph, part) {
  const letters = part.letters.map(letter => {
    const known = graph.letters.findIndex(it => it.from === letter.from && it.to === letter.to && it.text === letter.text);
    return known < 0 ? graph.letters.push(letter) - 1 : known;
  });
  for (const row of part.states) graph.states.push(row.map((it, i) => it + (i % 2 ? graph.actions.length : i ? 0 : graph.facts.length)));
  for (const it of part.actions) graph.actions.push({ ...it, letter: letters[it.letter ?? -1], removes: it.removes.map(n => letters[n]), adds: it.adds.map(n => letters[n]) });
  graph.facts.push(...part.facts);
}

/**
 * Runs a search on the server, and fetches the runs that it has found.
 * @param {Graph} graph @param {Question} question
 * @returns {Promise<Found>}
 */
export async function searchServer(graph, { steps, situation }) {
  /** @type {Found & {properties?: Graph['properties']}} */
  const answer = await post('search', { steps, goal: situation.trim() });
  if (answer.found) await extend(graph, [...steps, ...answer.way]);
  for (const it of answer.properties ?? []) await extend(graph, it.counterexample?.steps ?? []);
  if (answer.properties) Object.assign(graph, { properties: answer.properties, bounded: answer.bounded });
  return answer;
}
