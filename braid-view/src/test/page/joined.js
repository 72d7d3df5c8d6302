// Bundles the page's JavaScript modules the same way that Page.java does.

import { readFileSync } from 'node:fs';

const SOURCES = new URL('../../main/resources/dev/braid/view/internal/page/', import.meta.url);
const IMPORT = /^import \{ .+ \} from '\.\/(.+)';\n/gm;
const COMMENT = /^ *(\/\/.*|\/\*\*.*\*\/)\n/gm;

export const read = name => readFileSync(new URL(name, SOURCES), 'utf8');

/** Concatenates all modules into one script, in dependency order. */
export function joinedScript(name = 'main.js', seen = new Set()) {
  if (seen.has(name)) return '';
  seen.add(name);
  const text = read(name).replace(COMMENT, '');
  const imported = [...text.matchAll(IMPORT)].map(([, other]) => joinedScript(other, seen));
  return imported.join('') + text.replace(IMPORT, '').replace(/^export /gm, '');
}
