/** @import {Data, Given, Model, Setting} from 'tern/types.js' */

/** @type {Data} */
const none = { title: '', open: '', lessons: [], graphs: [], models: [], findings: [], actions: [], glossary: [] };

/** The lessons, graphs, models, findings and glossary that the page was built with. */
export const data = { ...none, .../** @type {Data} */ (JSON.parse(text('data') || '{}')) };

/** @type {Given | null} The trace that a command has embedded in the page, if any. */
export const given = JSON.parse(text('trace') || 'null');

/** @param {string} id */
function text(id) {
  return document.getElementById(id)?.textContent?.trim() ?? '';
}

/**
 * @param {string} name
 * @returns {Model | undefined}
 */
export const model = name => data.models.find(m => m.name === name);

/** Returns the graph that was explored for a setting, if it names a Java class. @param {Setting} setting */
export const packedOf = setting => data.graphs.find(it => !it.trace && it.model === setting.model && it.set === setting.set);

/** Returns the constants of a setting's model, followed by the setting's overrides. @param {Setting} setting */
export const configOf = ({ model: name, set }) => `${model(name)?.config ?? ''}\n${set}`;

/** Returns the name of a protocol without the directories that its author has typed. @param {string} name */
export const fileName = name => name.replace(/.*[/\\]/, '');
