/** Text helpers, and plain descriptions of the kernel's states and phases. */

/** @param {number} n @param {string} word */
export const plural = (n, word) => `${n.toLocaleString('en')} ${word}${n === 1 ? '' : 's'}`;

/** Returns the name of a model with its changed constants. @param {{model: string, set: string}} it */
export const named = it => (it.set ? `${it.model} (${it.set.replaceAll('\n', ', ')})` : it.model);

/** Says what a search covered that found nothing. @param {import('tern/types.js').Found} answer */
export const covered = answer => `the search checked all ${plural(answer.states, 'reachable state')}${answer.bounded ? ' within the protocol’s bound' : ''}${answer.threw ? ', but left out the steps that throw an exception' : ''}`;

/** Capitalises a text, unless it begins with a name such as r0. @param {string} text */
export const capital = text => text.replace(/^.(?!\d)/, first => first.toUpperCase());

/** Returns a step's title without spaces, as it appears in addresses. @param {string} [step] */
export const tight = (step = '') => step.replace(/\s/g, '');

/** The difficulties of the exercises. */
export const LEVELS = ['easy', 'medium', 'hard'];

/** @type {Record<string, string>} */
const STATES = {
  active: 'is active',
  starting: 'is starting',
  replay: 'reads its journal',
  resolve: 'asks the others who owns what',
  reconnect: 'waits for its clients',
  rejoin: 'compares copies with the others',
  stopping: 'is leaving',
  stopped: 'has left',
  halted: 'has crashed',
  failed: 'is down',
};

/** Returns a plain description of a server's state. @param {string} state */
export const standing = state => STATES[state] ?? state;

/** @type {Record<string, string>} */
const EXPORT = {
  LOCKING: 'waits for locks',
  DISCOVERING: 'waits for an answer',
  FREEZING: 'waits until nobody works in it',
  PREPPING: 'waits until the other is ready',
  WARNING: 'warns any bystanders, saves its changes',
  EXPORTING: 'has sent it',
  LOGGINGFINISH: 'writes to its journal that it is gone',
  CANCELLING: 'gives up',
  NOTIFYING: 'tells the others',
};

/** @type {Record<string, string>} */
const IMPORT = {
  DISCOVERING: 'looks it up',
  DISCOVERED: 'knows where it is',
  PREPPING: 'gets ready',
  PREPPED: 'is ready',
  LOGGINGSTART: 'writes to its journal that it takes it',
  ACKING: 'has it, waits for the final message',
  FINISHING: 'waits for the final message',
  ANNOUNCING: 'tells the others that it has it',
  ABORTING: 'gives it back',
};

/** @param {'export' | 'import'} kind @param {string} phase */
export const doing = (kind, phase) => (kind === 'export' ? EXPORT : IMPORT)[phase] ?? phase.toLowerCase();

/** Parses a server's view of a directory's authority into server names: `(0,1)` gives r0 and r1. @param {string} owner @returns {string[]} */
export const owners = owner => [...new Set(owner.replace(/[()\s]/g, '').split(','))].map(r => (/^\d+$/.test(r) ? 'r' + r : r));

/** @param {string} name the name of a node */
export const node = name => (name === 'monitor' ? 'the monitor' : name);

/** Cuts a text off at a length. @param {string} text @param {number} length */
export const cutOff = (text, length) => (text.length > length ? `${text.slice(0, length - 1).toWellFormed()}…` : text);
