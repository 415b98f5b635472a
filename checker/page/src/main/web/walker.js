/**
 * Executes a run on an explored graph.
 * @import {Action, Graph} from 'tern/packed.js'
 * @import {Engine, Letter, Look, Node, Scene} from 'tern/types.js'
 */
import { factsOf, stepOf, stepsOf, testOf, unknownGoal } from 'tern/graph.js';

const MISHAPS = { lost: 'lose it', duplicated: 'duplicate it' };

/** The fields of each node and the messages in flight, which actions change in place. */
class World {
  /** @param {Graph} graph @param {Action[]} actions the steps from the initial state */
  constructor(graph, actions) {
    /** @type {Map<string, string>[]} */
    this.fields = graph.nodes.map(() => new Map());
    /** @type {{letter: number, sentIn: number, delivered?: boolean}[]} */
    this.mail = [];
    [graph.actions[graph.start], ...actions].forEach((action, n) => this.apply(action, n));
  }

  /** Returns the position of a message among those in flight, or -1. @param {number | undefined} letter */
  find(letter) {
    return this.mail.findIndex(it => it.letter === letter);
  }

  /** @param {Action} action @param {number} n the number of the step */
  apply(action, n) {
    for (const [node, field, text] of action.sets) {
      if (text === null) this.fields[node].delete(field);
      else this.fields[node].set(field, text);
    }
    const received = action.fate ? undefined : this.mail[this.find(action.letter)];
    if (received) received.delivered = true;
    for (const letter of action.removes) this.mail.splice(this.find(letter), 1);
    for (const letter of action.adds) this.mail.push({ letter, sentIn: n });
  }
}

/** @implements {Engine} */
export class Walker {
  /** @param {Graph} graph */
  constructor(graph) {
    this.graph = graph;
    /** @type {Action[]} */
    this.actions = [];
    this.states = [0];
    /** @type {Scene[]} */
    this.scenes = [];
    this.end = new World(graph, []);
  }

  /** @param {string} title */
  take(title) {
    const step = stepOf(this.graph, this.states[this.actions.length], title);
    if (!step) return `${title} cannot happen here.`;
    this.actions.push(step.action);
    this.states.push(step.to);
    this.scenes.push(this.scene(step.action, this.actions.length));
    this.end.apply(step.action, this.actions.length);
    return '';
  }

  /** @param {number} steps */
  back(steps) {
    this.actions = this.actions.slice(0, steps);
    this.states = this.states.slice(0, steps + 1);
    this.scenes = this.scenes.slice(0, steps);
    this.end = new World(this.graph, this.actions);
  }

  /** @param {string} goal */
  holds(goal) {
    const test = testOf(this.graph, goal);
    return test ? { holds: test(factsOf(this.graph, this.states[this.actions.length])) } : { problem: unknownGoal(goal) };
  }

  /** @param {number} at @returns {Look} */
  look(at) {
    const { graph } = this;
    const state = this.states[at];
    const facts = factsOf(graph, state);
    const world = at === this.actions.length ? this.end : new World(graph, this.actions.slice(0, at));
    /** @type {Node[]} */
    const nodes = world.fields.map((fields, i) => ({ name: this.name(i), status: fields.get('') ?? '', down: fields.has(''), ordered: graph.nodes[i].ordered, fields: [...fields].filter(([name]) => name) }));
    return {
      scenes: this.scenes,
      nodes: nodes.filter((_, i) => !graph.nodes[i].shared),
      shared: nodes.filter((_, i) => graph.nodes[i].shared),
      letters: world.mail.map(({ letter, sentIn, delivered }, id) => ({ ...this.letter(letter, sentIn), id, delivered })),
      offers: stepsOf(graph, state).map(({ action: { title, label, kind, fate, ...action }, to }) => (
        { title, label, kind, reason: '', at: this.name(action.at), letter: world.find(action.letter), mishap: fate && MISHAPS[fate], idle: to === state })),
      properties: graph.properties.map((it, i) => ({ ...it, value: facts.properties[i] })),
      partial: facts.partial, cut: facts.cut,
      ending: facts.violated.length ? { headline: facts.violated[0], lines: facts.violated.slice(1), violated: [], plainly: '' } : null,
    };
  }

  /** @param {number} node */
  name(node) {
    return this.graph.nodes[node]?.name ?? '';
  }

  /** @param {number} index @param {number} sentIn @returns {Omit<Letter, 'id'>} */
  letter(index, sentIn) {
    const { from, to, text } = this.graph.letters[index];
    return { from: this.name(from), to: this.name(to), name: text, says: text, about: '', sentIn };
  }

  /** Describes a step that is about to be applied to the end of the run. @param {Action} action @param {number} n @returns {Scene} */
  scene(action, n) {
    const { title, label, at, letter, fate } = action;
    const own = action.sets.filter(([node]) => !this.graph.nodes[node].shared);
    const changes = (own.length ? own : action.sets).map(([node, field, text]) =>
      `${node === at ? '' : `${this.name(node)}: `}${field ? `${field} is now ${text ?? 'empty'}` : text ?? 'is up again'}`);
    /** @type {Map<string, string[]>} */
    const receivers = new Map();
    for (const { says, to } of fate ? [] : action.adds.map(it => this.letter(it, n))) receivers.set(says, [...(receivers.get(says) ?? []), to]);
    const sent = [...receivers].map(([says, all]) => `sends ${says} to ${all.join(', ')}`);
    return {
      n, title, label, at: this.name(at), sent,
      changes: changes.length ? changes : ['nothing changes'],
      reason: fate ? `The message is ${fate}.` : `${[...changes, ...sent].join('; ') || 'Nothing changes'}.`,
      arrival: letter === undefined ? undefined : { ...this.letter(letter, this.end.mail[this.end.find(letter)]?.sentIn ?? 0), fate },
      fate: action.sets.some(([node, field, text]) => node === at && !field && text !== null) ? 'HALTED' : 'LIVES',
    };
  }
}
