// Connects the live dashboard to its server, using either server-sent events or polling.

const { live, headers } = document.documentElement.dataset;
const isPolled = live === 'polled';

export const isLive = live !== undefined;

/** Feeds incoming data into `log`. Calls `onConnection` with true or false to report whether the server is reachable. */
export function connect(log, onData, onConnection) {
  if (isPolled) poll(log, onData, onConnection);
  else receive(log, onData, onConnection);
}

function receive(log, onData, onConnection) {
  const events = new EventSource(`events${location.search}`);
  events.addEventListener('message', event => {
    log.read(event.data);
    onData();
  });
  events.addEventListener('open', () => onConnection(true));
  events.addEventListener('error', () => onConnection(false));
}

/** Polls for new lines several times per second. Used when the dashboard is embedded in an application that cannot push events. */
async function poll(log, onData, onConnection) {
  let next = 0;
  while (true) {
    const before = next;
    try {
      const response = await fetch(`${location.pathname}/lines?after=${next}`);
      if (!response.ok) throw new Error(response.statusText);
      const text = await response.text();
      next = JSON.parse(text.trimEnd().split('\n').at(-1)).next;
      log.readAll(text);
      onConnection(true);
    } catch {
      onConnection(false);
    }
    const hasMore = next !== before;
    if (hasMore) onData();
    await new Promise(resolve => setTimeout(resolve, hasMore ? 50 : 500));
  }
}

/** Asks the server to cancel a run, and returns whether the request succeeded. */
export async function cancelRun(run) {
  try {
    const response = isPolled
      ? await fetch(`${location.pathname}/${run.id}`, { method: 'DELETE', headers: [...new URLSearchParams(headers)] })
      : await fetch(`cancel/${run.id}${location.search}`, { method: 'POST' });
    return response.ok;
  } catch {
    return false;
  }
}
