// Connects the live dashboard to its server, using either server-sent events or polling.

import { SILENCE } from './log.js';

const { live, headers } = document.documentElement.dataset;
const isPolled = live === 'polled';

export const isLive = live !== undefined;

/** Feeds incoming data into `log`. Calls `onConnection` with 'open' or 'lost', and finally with 'restarted' if another program answers. */
export function connect(log, onData, onConnection) {
  let watchdog = 0;
  // A connection stays open if its program is frozen, or if the machine behind a tunnel is gone.
  function onHeard() {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => log.hasUnfinishedRuns && !log.silence && onConnection('lost'), SILENCE);
    onData();
    onConnection('open');
  }
  if (isPolled) poll(log, onHeard, onConnection);
  else receive(log, onHeard, onConnection);
}

function receive(log, onHeard, onConnection) {
  const events = new EventSource(`events${location.search}`);
  events.addEventListener('message', event => {
    log.read(event.data);
    onHeard();
  });
  events.addEventListener('open', onHeard);
  events.addEventListener('error', () => onConnection('lost'));
}

/** Polls for new lines several times per second. Used when the dashboard is embedded in an application that cannot push events. */
async function poll(log, onHeard, onConnection) {
  let next = 0;
  while (true) {
    const before = next;
    try {
      // A restarted application answers at the same address, but with another log.
      if (log.silence && next && JSON.parse((await linesAfter(0))[0]).at !== log.at) return onConnection('restarted');
      const received = await linesAfter(next);
      next = JSON.parse(received.at(-1)).next;
      for (const line of received) log.read(line);
      if (next !== before || log.silence) onHeard();
    } catch {
      onConnection('lost');
    }
    await new Promise(resolve => setTimeout(resolve, next === before ? 500 : 50));
  }
}

async function linesAfter(last) {
  const response = await fetch(`${location.pathname}/lines?after=${last}`);
  if (!response.ok) throw new Error(response.statusText);
  return (await response.text()).trimEnd().split('\n');
}

/** Asks the server to cancel a run, and returns 'accepted', 'disabled' if the server does not offer cancellation, or 'failed'. */
export async function cancelRun(run) {
  try {
    const response = isPolled
      ? await fetch(`${location.pathname}/${run.id}`, { method: 'DELETE', headers: [...new URLSearchParams(headers)] })
      : await fetch(`cancel/${run.id}${location.search}`, { method: 'POST' });
    if (response.ok) return 'accepted';
    return response.status === 405 ? 'disabled' : 'failed';
  } catch {
    return 'failed';
  }
}
