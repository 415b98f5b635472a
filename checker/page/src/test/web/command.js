/** Runs Tern's commands for a test file, in a directory of its own. */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after } from 'node:test';
import { pathToFileURL } from 'node:url';
import { home } from './built.js';

export const cwd = mkdtempSync(join(tmpdir(), 'tern-'));
cpSync(home('checker/page/src/test/resources/faults'), cwd, { recursive: true });
after(() => rmSync(cwd, { recursive: true }));

const env = { TERN: home('checker/tern'), ...process.env, TERN_OPTS: '-XX:TieredStopAtLevel=1', BROWSER: 'true' };

export const read = name => readFileSync(join(cwd, name));

/** Runs a command, which must exit with this code, and returns all that it has printed. */
export function tern(words, code = 0) {
  const { status, stdout, stderr } = spawnSync(env.TERN, words.split(' '), { cwd, env, encoding: 'utf8' });
  assert.equal(status, code, `${words}: ${stderr}`);
  return stdout + stderr;
}

/** Writes the page for these arguments, and returns its address. */
export function pageOf(words, name = 'page.html') {
  tern(`page ${words} --output ${name}`);
  return pathToFileURL(join(cwd, name)).href;
}

/** Starts a server, passes its address and a function that stops it to `use`, and stops it in the end. */
export async function serving(words, use, port = '0') {
  const server = spawn(env.TERN, ['serve', ...words.split(' '), '--port', port], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  const stop = () => server.kill() && ended;
  try {
    let printed = '';
    for await (const line of createInterface(server.stdout)) if (/http\S+/.test(printed = line)) break;
    assert.match(printed, /http/);
    await use(/http\S+/.exec(printed)[0], stop);
  } finally {
    await stop();
  }
}
