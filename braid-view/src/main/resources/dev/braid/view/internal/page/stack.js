// Parses Java stack traces, including traces that are embedded in process output.

const CAUSE = /^(?=Caused by: )/m;
const MAX_LINES = 6;  // the maximum number of lines to show per exception

// Matches JDK-internal frames, which do not help to tell where a thread is blocked.
const PLUMBING = /^(jdk\.internal\.|sun\.|java\.lang\.(Virtual)?Thread\.(?!sleep$|join$)|java\.util\.concurrent\.locks\.(LockSupport|Abstract))/;
const LIBRARY = /^(java|javax|jdk|sun)\.|^dev\.braid\.(\w+\.)?[A-Z]\w*\./;

/** Returns the first lines of each exception in a stack trace, root cause first, or undefined if the trace has no cause. */
export function causesFirst(text) {
  const [outer, ...causes] = text.split(CAUSE).map(part => part.trimEnd().split('\n'));
  if (!causes.length) return undefined;
  const thrown = outer.slice(Math.max(0, outer.findLastIndex((line, place) => /^\S/.test(line) && /^\s+at /.test(outer[place + 1]))));
  return [...causes.reverse(), thrown].map((lines, place) => {
    const [first, ...rest] = lines.slice(0, MAX_LINES);
    const head = `${place ? 'Wrapped in: ' : ''}${first.replace(/^Caused by: /, '')}`;
    return [head, ...rest, ...lines.length > MAX_LINES ? [`\t… ${lines.length - MAX_LINES} more lines`] : []].join('\n');
  }).join('\n');
}

/** Describes where a cancelled task was blocked, based on its stack trace: the library method, and the user code that called it. */
export function whereOf(stack = '') {
  const frames = [...stack.split(CAUSE)[0].matchAll(/^\s+at (?:\S*\/)?([\w.$<>]+)\((.*)\)$/gm)];
  const own = frames.findIndex(([, method]) => !LIBRARY.test(method));
  const call = frames.slice(0, own < 0 ? undefined : own).findLast(([, method]) => !PLUMBING.test(method));
  const short = ([, method]) => method.split('.').slice(-2).join('.');
  return [call && `in ${short(call)}`, own >= 0 && `at ${frames[own][2]}`].filter(Boolean).join(' ');
}
