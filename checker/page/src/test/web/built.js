/** Locates the built page and the repository's files. */
import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const home = path => fileURLToPath(new URL(`../../../../../${path}`, import.meta.url));
export const text = path => readFileSync(home(path), 'utf8');

export const FILE = pathToFileURL(home('checker/page/target/page/tern.html')).href;
export const data = JSON.parse(/id="data">([^<]*)</.exec(text('checker/page/target/page/site/index.html'))[1]);
