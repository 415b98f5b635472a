/**
 * Shows a trace that the page cannot execute, such as one of another protocol, from its recorded steps and states.
 * @import {Engine, Node, Plain} from 'tern/types.js'
 */

/** @param {Plain} trace @returns {Engine} */
export const recording = trace => ({
  take: () => '',
  back: () => {},
  holds: () => ({}),
  look: at => ({
    scenes: trace.steps, letters: [], offers: [], properties: [], partial: true,
    nodes: trace.nodes.filter(Boolean).map(name => ({ name, status: '', down: false, fields: [] })),
    shared: variables(at ? trace.steps[at - 1].state : trace.initial),
  }),
});

/** @param {unknown} state @returns {Node[]} */
const variables = state => (state ? [{ name: 'state', status: '', down: false, fields: Object.entries(state).map(([name, value]) => [name, JSON.stringify(value)]) }] : []);
