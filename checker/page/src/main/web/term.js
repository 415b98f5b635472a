/** Parses the text of a value, as Tern prints it: `<<1, 2>>`, `{a, b}`, `[key: value]` or `Name(field=value)`. */

/**
 * @typedef {object} Term
 * @property {'atom' | 'list' | 'set' | 'map' | 'record'} kind
 * @property {string} name the text of an atom, or the name of a record
 * @property {{key: string, term: Term}[]} parts the key is empty unless it names a record's field or a map's entry
 */

/** @type {Record<string, [kind: Term['kind'], end: string, key: RegExp]>} */
const BRACKETS = { '<<': ['list', '>>', /(?!)/y], '{': ['set', '}', /(?!)/y], '[': ['map', ']', /([^,:]+): /y], '(': ['record', ')', /(\w+)=/y] };
const OPENING = /<<|[{[]|([A-Z]\w*)\(/y;
const ATOM = /"(?:[^"\\]|\\.)*"|(?:(?!, |<<|>>)[^()[\]{}])*/y;

/** Returns the structure of a text. A class's strings are quoted only if they hold a separator, so any text that does not parse is an atom. @param {string} text @returns {Term} */
export function parse(text) {
  let at = 0;
  const read = (/** @type {RegExp} */ pattern) => {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    at += match?.[0].length ?? 0;
    return match;
  };
  const skip = (/** @type {string} */ word) => text.startsWith(word, at) && Boolean((at += word.length));

  /** @returns {Term | undefined} */
  function next() {
    const opening = read(OPENING);
    if (!opening) return atom(read(ATOM)?.[0] ?? '');
    const [kind, end, keys] = BRACKETS[opening[1] ? '(' : opening[0]];
    const parts = [];
    while (!skip(end)) {
      if (parts.length && !skip(', ')) return undefined;
      const key = read(keys)?.[1] ?? '';
      const term = next();
      if (!term || (kind === 'map' && !key)) return undefined;
      parts.push({ key, term });
    }
    return { kind, name: opening[1] ?? '', parts };
  }

  const whole = next();
  return whole && at === text.length ? whole : atom(text);
}

/** @param {string} name @returns {Term} */
const atom = name => ({ kind: 'atom', name, parts: [] });

/** Whether a text has the form of an enum constant. @param {string} text */
export const isConstant = text => /^[A-Z][A-Z\d_]+$/.test(text);
