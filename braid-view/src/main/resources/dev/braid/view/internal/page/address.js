// What the page shows, as the part of its address after #: run=3&task=17. So a link to a task works, also in a file.

const FIELDS = ['run', 'task', 'search', 'only', 'cause', 'key', 'host', 'member'];

export const ALL_RUNS = 'all';  // in place of the id of a run

export function parseAddress(hash) {
  const given = new URLSearchParams(hash.slice(1));
  return Object.fromEntries(FIELDS.filter(field => given.get(field)).map(field => [field, given.get(field)]));
}

export function formatAddress(address) {
  const given = FIELDS.filter(field => (address[field] ?? '') !== '');
  return `#${new URLSearchParams(given.map(field => [field, address[field]]))}`;
}
