// The page's sources, joined as a report joins them.

import { readFileSync } from 'node:fs';

const SOURCES = new URL('../../main/resources/dev/braid/view/internal/page/', import.meta.url);
const IMPORT = /^import \{ .+ \} from '\.\/(.+)';\n/gm;
const COMMENT = /^ *(\/\/.*|\/\*\*.*\*\/)\n/gm;

export const read = name => readFileSync(new URL(name, SOURCES), 'utf8');

/** One script of all modules: each stands after those that it imports. */
export function joinedScript(name = 'main.js', seen = new Set()) {
  if (seen.has(name)) return '';
  seen.add(name);
  const text = read(name).replace(COMMENT, '');
  const imported = [...text.matchAll(IMPORT)].map(([, other]) => joinedScript(other, seen));
  return imported.join('') + text.replace(IMPORT, '').replace(/^export /gm, '');
}
