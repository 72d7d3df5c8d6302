// Stores the page's state in the URL fragment, such as #run=3&task=17, so that links to tasks work even in a local file.

const FIELDS = ['run', 'task', 'search', 'only', 'cause', 'key', 'host', 'member'];

export const ALL_RUNS = 'all';  // used instead of a run ID to select all runs

export function parseAddress(hash) {
  const given = new URLSearchParams(hash.slice(1));
  return Object.fromEntries(FIELDS.filter(field => given.get(field)).map(field => [field, given.get(field)]));
}

export function formatAddress(address) {
  const given = FIELDS.filter(field => (address[field] ?? '') !== '');
  return `#${new URLSearchParams(given.map(field => [field, address[field]]))}`;
}
