/** @import {Data, Given, Model, Setting} from 'tern/types.js' */

/** @type {Data} */
const none = { lessons: [], models: [], findings: [], actions: [], glossary: [] };

/** The lessons, models, findings and words that the page was built with. */
export const data = { ...none, .../** @type {Data} */ (JSON.parse(text('data') || '{}')) };

/** @type {Given | null} A trace that the page was made for. */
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

/** The constants of a model, with those that are changed. @param {Setting} setting */
export const configOf = ({ model: name, set }) => `${model(name)?.config ?? ''}\n${set}`;
