// Renders the task filters above the timeline, and the statistics for the visible time range.

import { duration, instant, keepingSpaces, middle, number, plural, rate } from './text.js';
import { attemptCounts, rangeOf } from './statistics.js';
import { GROUP_KINDS } from './groups.js';
import { titleOf } from './causes.js';
import { describeUnlisted } from './search.js';
import { byId, element, fill, taskLink } from './dom.js';

const MAX_OPTIONS = 500;

/** Calls `change` with the updated address fields whenever the user changes a filter. */
export function listenToFilters(change) {
  byId('search').addEventListener('input', ({ target }) => change({ search: target.value }));
  byId('states').addEventListener('click', ({ target }) => {
    const { only } = target.dataset;
    if (only) change({ only: target.ariaPressed === 'true' ? '' : only, cause: '' });
    else if (target.id === 'cause') change({ cause: '' });
  });
  byId('group').addEventListener('change', ({ target }) => {
    const none = GROUP_KINDS.map(kind => [kind, '']);
    change(Object.fromEntries([...none, ...new URLSearchParams(target.value)]));
  });
}

/** Shows the filters that are active or that would match at least one task. */
export function showFilters({ run, groups }, address, found) {
  const counts = { ...run.counts, ...attemptCounts([run]) };
  const cause = run.causes.get(Number(address.cause));
  if (byId('search').value !== (address.search ?? '')) byId('search').value = address.search ?? '';
  fill(byId('states'),
    ['failed', 'exhausted', 'retried', 'cancelled', 'running'].filter(only => counts[only] || address.only === only).map(only => (
      element('button', { 'data-only': only, 'data-key': only, 'aria-pressed': address.only === only },
        `${number(counts[only])} ${run.wordFor(only)}`))),
    cause && element('button', { id: 'cause', 'data-key': 'cause', 'aria-pressed': true },
      `${middle(titleOf(cause.kind, cause.pattern ?? cause.text).title, 30)} ×`));
  showGroupChoice(groups, address);
  fill(byId('found'), found ? `${number(found.rows.length)} found` : '');
  fill(byId('search-unlisted'), address.search && found?.rows.length === 0 ? describeUnlisted([run]) : '');
  for (const id of ['previous', 'next']) byId(id).disabled = !found?.rows.length;
}

function showGroupChoice(groups, address) {
  const select = byId('group');
  const valueOf = (kind, name) => new URLSearchParams({ [kind]: name }).toString();
  const chosen = GROUP_KINDS.find(kind => address[kind]);
  const listed = groups.filter(({ kind, name }, place) => place < MAX_OPTIONS || address[kind] === name);
  const kinds = GROUP_KINDS.filter(kind => listed.some(group => group.kind === kind));
  select.hidden = !kinds.length;
  if (select === document.activeElement && select.length) return;  // do not rebuild a dropdown that may be open
  fill(select, element('option', { value: '' }, `Any ${kinds.join(', ')}`), kinds.map(kind => element('optgroup', { label: kind },
    listed.filter(group => group.kind === kind).map(({ name }) => name).sort()
      .map(name => element('option', { value: valueOf(kind, name) }, keepingSpaces(middle(name, 40)))))));
  select.value = chosen ? valueOf(chosen, address[chosen]) : '';
}

/** Shows statistics for the visible time range, unless the whole run is visible. */
export function showRange(run, { from, to, whole }) {
  if (whole) {
    fill(byId('range'));
    return;
  }
  const { count, failed, perSecond, median, longest, isExact } = rangeOf(run, from, to);
  const [begin, end] = [from, to].map(time => instant(time - run.began, (to - from) / 20));
  const ended = `${isExact ? '' : 'about '}${plural(Math.round(count), 'task')} finished`;
  fill(byId('range'),
    element('strong', {}, `${begin} to ${end}: `),
    count ? `${ended}, ${rate(perSecond)} per second, ${number(failed)} failed; median ${duration(median)}` : 'no tasks finished',
    longest && [`, maximum ${duration(longest.duration)} (`, taskLink(longest, 'range'), ')']);
}
