// Numbers for readers, in the notation of the terminal (sim/base/numbers.h).

const short = (value: number) => String(Number(value.toPrecision(3)));

function scaled(value: number, steps: [number, string][]): string {
  const [factor, name] = steps.find(([size]) => Math.abs(value) >= size * 0.9995) ?? steps[steps.length - 1];
  return short(value / factor) + name;
}

export const withPrefix = (value: number) =>
  scaled(value, [[1e12, 'T'], [1e9, 'G'], [1e6, 'M'], [1e3, 'k'], [1, '']]);

export const grouped = (value: number) => Math.round(value).toLocaleString('en-US');

export const duration = (nanoseconds: number) =>
  nanoseconds === 0 ? '0s' : scaled(nanoseconds, [[1e9, 's'], [1e6, 'ms'], [1e3, 'us'], [1, 'ns']]);

/** Only an exact 1 gives "100%". */
export function percent(ratio: number): string {
  return ratio < 1 && ratio > 0.9995 ? '>99.9%' : `${short(ratio * 100)}%`;
}

export function wholePercent(ratio: number): string {
  return ratio > 0 && ratio < 0.005 ? '<1%' : `${Math.round(ratio * 100)}%`;
}

/** The replay knows loads in whole percent, so 0 need not be idle. */
export const loadText = (busy: number) => (busy > 0 ? wholePercent(busy) : '<1%');

/** A moment of the run, with `digits` decimals of a second at most: "13.25s", "2h 5min". */
export function moment(seconds: number, digits = 3): string {
  if (seconds < 3600) return `${Number(seconds.toFixed(digits))}s`;
  const whole = Math.round(seconds);
  const parts: [number, string][] = [[Math.floor(whole / 3600), 'h'], [Math.floor(whole / 60) % 60, 'min'],
    [whole % 60, 's']];
  return parts.filter(([count]) => count > 0).map(([count, name]) => `${count}${name}`).join(' ');
}

/** `isBare` leaves out a unit that is a word, as on an axis. */
export function withUnit(value: number, unit: string, isBare = false): string {
  switch (unit) {
    case 'ns': return duration(value);
    case 'ratio': return percent(value);
    case '1/s': return `${withPrefix(value)}/s`;
    case '$': return `${value < 0 ? '-' : ''}$${withPrefix(Math.abs(value))}`;
    case 'B': return scaled(value, [[1e15, 'PB'], [1e12, 'TB'], [1e9, 'GB'], [1e6, 'MB'], [1e3, 'kB'], [1, 'B']]);
    default: return withPrefix(value) + (unit && !isBare ? ` ${unit}` : '');
  }
}

/** "3 rows", "1 row". */
export const counted = (count: number, noun: string) => `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;

/** "a, b and c". */
export const listed = (names: string[]) => new Intl.ListFormat('en-GB').format(names);

export const shortened = (text: string, length: number) =>
  [...text].length > length ? `${[...text].slice(0, length - 1).join('')}…` : text;
