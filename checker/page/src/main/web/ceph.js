/**
 * Executes a run of Ceph's protocol with the compiled kernel.
 * @import {Engine, Letter, Look, Node, Offer, Rank, Setting} from 'tern/types.js'
 */
import { configOf, model } from 'tern/data.js';
import { ask } from 'tern/kernel.js';
import { standing } from 'tern/words.js';

/** @type {Record<string, string>} The faulty treatments of a message, by the suffix of the step's title. */
const MISHAPS = { lost: 'lose it', again: 'deliver it twice', ignored: 'ignore it' };

/**
 * Starts a run.
 * @param {Setting} setting
 * @returns {Engine | string} the engine, or an error message
 */
export function ceph(setting) {
  const config = configOf(setting);
  const remedies = Object.entries(model(setting.model)?.repairs ?? {}).map(([property, repair]) => `${property}=${repair}`);
  const manyAttempts = Number([...config.matchAll(/^MaxExports=(\d+)/gm)].pop()?.[1]) > 1;
  const { problem } = ask('begin', config, setting.repairs, setting.rules, remedies.join(' '));
  if (problem) return problem;
  const initial = ask('look', 0).ranks;
  return {
    take: title => ask('take', title).problem ?? '',
    back: steps => void ask('back', steps),
    holds: (goal, at) => ask('holds', goal, at),
    look: at => look(at, initial, manyAttempts),
  };
}

/**
 * @param {number} at
 * @param {Rank[]} initial the ranks before the first step
 * @param {boolean} manyAttempts whether messages must show the number of their export attempt
 * @returns {Look}
 */
function look(at, initial, manyAttempts) {
  const { scenes, ranks, clients, map, letters, offers, ending } = ask('look', at);
  const outsider = (/** @type {string} */ name, /** @type {Node['fields']} */ fields) => ({ name, status: '', down: false, fields, neutral: true });
  const written = (/** @type {Rank} */ rank) => scenes.slice(0, at).flatMap(it => (it.at === rank.name && it.written) || []);
  const monitors = [...offers, ...scenes].some(it => it.at === 'monitor') || letters.some(it => it.from === 'monitor');
  return {
    scenes, ending, shared: [], properties: [],
    nodes: [...ranks.map((it, i) => server({ ...it, durable: [...initial[i].durable, ...written(it)] })), ...clients.map(it => outsider(it.name, [['role', 'client'], ['caps', it.caps.join(', ') || 'none']])), ...(monitors ? [outsider('monitor', [['last update', map]])] : [])],
    letters: letters.map(it => ({ ...it, says: `“${it.says}”`, attempt: manyAttempts || /\bt[2-9]/.test(it.name) ? /\bt\d+/.exec(it.name)?.[0] : undefined })),
    offers: offers.map(it => ({ ...it, mishap: MISHAPS[it.title.split('~')[1]], note: note(it, letters) })),
  };
}

/** @param {Rank} rank @returns {Node} */
const server = rank => ({
  name: rank.name, rank, ordered: true, fields: [], down: Boolean(rank.died) || rank.state === 'halted',
  status: rank.died ? 'has crashed' : standing(rank.state) + (rank.instance > 1 ? ', restarted' : ''),
});

/** Returns a remark on a delivery that is not the plain arrival of a channel's first message. @param {Offer & {action: string}} offer @param {Letter[]} letters */
function note(offer, letters) {
  const letter = letters[offer.letter ?? -1];
  if (!letter) return undefined;
  if (letters.some(it => it.id < letter.id && it.from === letter.from && it.to === letter.to)) return letter.from === 'monitor' ? 'skips older updates' : 'overtakes';
  return offer.action.startsWith('Handle') || offer.label.startsWith('“') ? undefined : offer.label;
}

/** Returns the reason why a rank cannot receive the first message of a channel yet. @param {Letter} letter @param {number} at */
export function held(letter, at) {
  const refusals = ask('whyNot', letter.to, at);
  const outdated = Array.isArray(refusals) && refusals.some(r => r.title.startsWith('Handle') && r.title.endsWith(`(${letter.to}, ${letter.from})`) && /epoch/.test(r.guard));
  return outdated ? 'waits for the monitor’s update' : 'has to wait';
}
