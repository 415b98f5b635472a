/**
 * Executes a run on an explored graph.
 * @import {Action, Graph} from 'tern/packed.js'
 * @import {Engine, Letter, Look, Node, Scene} from 'tern/types.js'
 */
import { factsOf, stepOf, stepsOf, testOf, unknownGoal } from 'tern/graph.js';
import { isConstant, parse } from 'tern/term.js';
import { cutOff, plural } from 'tern/words.js';

const MISHAPS = { lost: 'lose it', duplicated: 'duplicate it' };
const BUDGETS = 'budgets left';

/** The length of the longest change that the description of a step quotes in full, and the most changes that it lists. */
const LONGEST_CHANGE = 80;
const MOST_CHANGES = 4;

/** Shortens a step's changes for its description. The step's details have them in full. @param {string[]} changes */
function folded(changes) {
  const shown = changes.slice(0, MOST_CHANGES).map(it => it.replace(/(?<=\(|, )\w+=/g, '')).map(it => cutOff(it, LONGEST_CHANGE));
  return changes.length > MOST_CHANGES ? [...shown, plural(changes.length - MOST_CHANGES, 'more change')] : shown;
}

/** Returns the fields that an action sets, without the removal of a field that has only been split into its entries. @param {Action} action */
const fieldsOf = ({ sets }) => sets.filter(([node, field, text]) => text !== null || !sets.some(it => it[0] === node && it[1].startsWith(`${field}[`)));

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

/** Numbers the enum constants in the order in which the actions first set them, so that those of one field differ. @param {Action[]} actions */
function constants(actions) {
  const sets = actions.flatMap(it => it.sets).flatMap(([, field, text]) => (text && isConstant(text) ? [{ field, text }] : []));
  /** @type {Map<string, Set<string>>} */
  const fields = new Map();
  for (const { field, text } of sets) fields.set(field, (fields.get(field) ?? new Set()).add(text));
  /** @type {Map<string, number>} */
  const numbers = new Map();
  for (const text of new Set(sets.map(it => it.text))) {
    const rivals = [...fields.values()].filter(it => it.has(text)).flatMap(it => [...it]);
    numbers.set(text, 1 + Math.max(...rivals.map(it => numbers.get(it) ?? -1)));
  }
  return numbers;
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
    this.numbered = { actions: 0, constants: constants([]) };
  }

  /** Returns the numbers of the enum constants. The graph of `tern serve` gains actions as the run goes on. */
  constants() {
    const { actions, start } = this.graph;
    if (this.numbered.actions !== actions.length) this.numbered = { actions: actions.length, constants: constants([actions[start], ...actions]) };
    return this.numbered.constants;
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

  /** @param {string} goal @param {number} at */
  holds(goal, at) {
    const test = testOf(this.graph, goal);
    return test ? { holds: test(factsOf(this.graph, this.states[at])) } : { problem: unknownGoal(goal) };
  }

  /** @param {number} at @returns {Look} */
  look(at) {
    const { graph } = this;
    const state = this.states[at];
    const facts = factsOf(graph, state);
    const world = at === this.actions.length ? this.end : new World(graph, this.actions.slice(0, at));
    /** @type {Node[]} */
    const nodes = world.fields.map((fields, i) => ({ name: this.name(i), status: fields.get('') ?? '', down: fields.has(''), ordered: graph.nodes[i].ordered, fields: [...fields].filter(([name]) => name) }));
    const choices = this.choices(stepsOf(graph, state).map(it => it.action));
    return {
      scenes: this.scenes, constants: this.constants(),
      nodes: nodes.filter((_, i) => !graph.nodes[i].shared),
      shared: nodes.filter((_, i) => graph.nodes[i].shared),
      letters: world.mail.map(({ letter, sentIn, delivered }, id) => ({ ...this.letter(letter, sentIn), id, delivered })),
      offers: stepsOf(graph, state).map(({ action: { title, label, kind, fate, ...action }, to }) => (
        { title, label, choice: choices.get(title), kind: kind === 'throws' || kind === 'disputed' ? 'protocol' : kind, reason: '', at: this.name(action.at), letter: world.find(action.letter), mishap: fate && MISHAPS[fate], idle: to === state })),
      properties: graph.properties.slice(0, facts.properties.length).map((it, i) => ({ ...it, value: facts.properties[i] })),
      partial: facts.partial, cut: facts.cut,
      unlisted: graph.nodes.length === 1 && stepsOf(graph, state).some(it => it.action.kind === 'throws'),
      ending: facts.violated.length ? { headline: facts.violated[0], lines: facts.violated.slice(1), violated: [], plainly: '' } : null,
    };
  }

  /** Returns, by title, the effects in which each outcome of an event differs from its other outcomes. @param {Action[]} actions */
  choices(actions) {
    /** @type {Map<string, Action[]>} */
    const events = new Map();
    for (const action of actions) {
      const event = action.title.replace(/~\d+$|(?<=^Start) \d+$/, '');
      events.set(event, [...(events.get(event) ?? []), action]);
    }
    return new Map([...events.values()].filter(it => it.length > 1).flatMap(outcomes => {
      const effects = outcomes.map(it => this.effects(it));
      const common = effects[0].filter(effect => effects.every(it => it.includes(effect)));
      return outcomes.map(({ title }, i) => [title, effects[i].filter(it => !common.includes(it)).map(it => cutOff(it, 2 * LONGEST_CHANGE)).join('; ') || 'nothing else']);
    }));
  }

  /** Describes the choices, each change and each message of an action. @param {Action} action */
  effects(action) {
    const { chosen, adds } = action;
    return [...(chosen ? [chosen] : []), ...this.changes(action, 'is'), ...adds.map(it => this.letter(it, 0)).map(({ says, to }) => `sends ${says} to ${to}`)];
  }

  /** Lists an action's changes, with any change of a node's status. @param {Action} action @param {string} verb joins a field and its new text */
  changes(action, verb = 'is now') {
    const subject = (/** @type {number} */ node) => (node === action.at || this.graph.nodes.length === 1 ? '' : `${this.name(node)}: `);
    const fields = fieldsOf(action).filter(([node, field]) => this.name(node) !== BUDGETS && !(field && action.changes));
    return [...action.changes ?? [], ...fields.map(([node, field, text]) => subject(node) + (field ? `${field} ${verb} ${text ?? 'empty'}` : text ?? 'is up again'))];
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
    const { title, chosen, at, letter, fate } = action;
    const label = chosen ? action.label.replace(/ \(\d+\)$/, '') : action.label;
    /** @type {Map<string, string[]>} */
    const receivers = new Map();
    for (const { says, to } of fate ? [] : action.adds.map(it => this.letter(it, n))) receivers.set(says, [...(receivers.get(says) ?? []), to]);
    const sent = (/** @type {(says: string) => string} */ text) => [...receivers].map(([says, all]) => `sends ${text(says)} to ${all.join(', ')}`);
    const changes = this.changes(action);
    const brief = [...folded(changes), ...sent(says => parse(says).name || says)];
    const throws = action.kind === 'throws';
    const isSame = !changes.length && !action.sets.length;
    const ignored = letter !== undefined && !fate && !throws && isSame && !receivers.size;
    const otherwise = isSame ? (action.removes.length ? 'Messages in flight are lost' : 'Nothing changes') : 'It uses up a part of a budget';
    const reason = () => {
      if (action.kind === 'disputed') return 'The class and the spec disagree on this step. The cards show the state before it.';
      if (throws) return `It throws an exception.${isSame ? ' The cards show the state before this step, because its result is discarded.' : ''}`;
      if (fate) return `The message is ${fate}.`;
      return ignored ? `${this.name(at)} ignores it: nothing changes.` : `${brief.join('; ') || otherwise}.`.replace(/…\.$/, '…');
    };
    return {
      n, title, label, chosen, at: this.name(at), sent: sent(says => says), ignored, throws, changes, reason: reason(),
      arrival: letter === undefined ? undefined : { ...this.letter(letter, this.end.mail[this.end.find(letter)]?.sentIn ?? 0), fate },
      fate: action.sets.some(([node, field, text]) => node === at && !field && text !== null) ? 'HALTED' : 'LIVES',
    };
  }
}
