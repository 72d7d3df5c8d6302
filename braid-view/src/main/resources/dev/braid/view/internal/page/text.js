// Formats numbers, durations and untrusted text for display.

const MILLISECOND = 1e3;
const SECOND = 1e6;
const MINUTE = 60e6;
const HOUR = 3600e6;

const withoutDecimals = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const withOneDecimal = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const withUnit = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

export const compact = value => withUnit.format(value);
export const number = value => withoutDecimals.format(value);
export const rate = value => (value < 10 ? withOneDecimal : withoutDecimals).format(value);
export const plural = (count, one, many = `${one}s`) => `${number(count)} ${count === 1 ? one : many}`;

export const percent = share => `${number(100 * share)}%`;

/** Abbreviates a name to `maxLength` characters. It drops the middle, because names usually differ at the start or the end. */
export function middle(name, maxLength) {
  if (name.length <= maxLength) return name;
  const letters = [...name], first = Math.floor((maxLength - 1) / 2);
  return letters.length <= maxLength ? name : `${letters.slice(0, first).join('')}…${letters.slice(first + 1 - maxLength).join('')}`;
}

/** Formats epoch milliseconds as a date and time in the user's time zone. */
export function clock(millis, options = {}) {
  const parts = { year: 'numeric', month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit', second: '2-digit' };
  return new Date(millis).toLocaleString(undefined, { ...parts, timeZoneName: 'short', ...options });
}

/** Formats microseconds as, for example, 850 µs, 1.2 ms, 4.1 s, 2 min 5 s or 3 h 20 min. An unknown duration becomes a dash. */
export function duration(micros) {
  // Each threshold is slightly below the next unit, so that rounding never produces 1,000 µs or 60 s.
  if (!(micros >= 0)) return '–';
  if (micros < 999.5) return `${number(micros)} µs`;
  if (micros < 999_500) return `${rate(micros / MILLISECOND)} ms`;
  if (micros < 59_950_000) return `${withOneDecimal.format(micros / SECOND)} s`;
  const seconds = Math.round(micros / SECOND);
  return seconds < 3600 ? inTwoUnits(seconds, 'min', 's') : inTwoUnits(Math.round(seconds / 60), 'h', 'min');
}

function inTwoUnits(value, large, small) {
  const rest = value % 60;
  const whole = `${number(Math.floor(value / 60))} ${large}`;
  return rest ? `${whole} ${rest} ${small}` : whole;
}

/** Formats a time axis label with just enough precision for ticks that are `step` apart. */
export function instant(micros, step) {
  if (micros >= MINUTE && step >= SECOND) return clockTime(Math.round(micros / SECOND));
  const [unit, name] = unitFor(micros, step);
  const decimals = Math.max(0, Math.ceil(-Math.log10(step / unit) - 1e-9));
  return `${(micros / unit).toFixed(decimals)} ${name}`;
}

function unitFor(micros, step) {
  if (micros >= SECOND || step >= SECOND / 10) return [SECOND, 's'];
  if (micros >= MILLISECOND || step >= MILLISECOND / 10) return [MILLISECOND, 'ms'];
  return [1, 'µs'];
}

/** Formats seconds as m:ss or h:mm:ss. */
function clockTime(seconds) {
  const minutes = Math.floor(seconds / 60), hours = Math.floor(minutes / 60);
  const twoDigits = value => String(value % 60).padStart(2, '0');
  return hours ? `${hours}:${twoDigits(minutes)}:${twoDigits(seconds)}` : `${minutes}:${twoDigits(seconds)}`;
}

/** Returns up to about `count` axis ticks at round times between `from` and `to`, and the step between them. */
export function ticks(from, to, count) {
  const step = roundStep(Math.max(1, (to - from) / count));
  const at = [];
  for (let time = Math.ceil(from / step) * step; time <= to; time += step) at.push(time);
  return { step, at };
}

/** Returns the smallest round duration that is at least `minStep`. */
function roundStep(minStep) {
  const power = 10 ** Math.floor(Math.log10(minStep));
  const decimal = [1, 2, 5, 10].map(factor => factor * power);
  const sexagesimal = [SECOND * 15, SECOND * 30, MINUTE, MINUTE * 2, MINUTE * 5, MINUTE * 10, MINUTE * 30];
  const steps = minStep > 10 * SECOND ? sexagesimal : decimal;
  return steps.find(step => step >= minStep * 0.999) ?? Math.ceil(minStep / HOUR) * HOUR;
}

// Matches control characters, bidirectional overrides and other invisible characters.
const HIDDEN = /[\p{Cc}\p{Bidi_C}\u200b\u2028\u2029\u2060-\u206f\ufeff]/gu;

function symbolFor(character) {
  const code = character.charCodeAt(0);
  return code < 0x20 ? String.fromCharCode(0x2400 + code) : `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Sanitizes untrusted text for display on one line, by replacing control characters with visible symbols. */
export function visible(text) {
  return String(text).replace(HIDDEN, symbolFor);
}

/** Protects runs of spaces in the places where a style cannot: the window's title and the options of a dropdown. */
export const keepingSpaces = text => text.replace(/ (?= )/g, '\u00a0');

/** Like visible(), but preserves line breaks and tabs. */
export function visibleLines(text) {
  const lines = String(text).replace(/\r\n/g, '\n');
  return lines.replace(HIDDEN, character => '\n\t'.includes(character) ? character : symbolFor(character));
}
