// Numbers, sizes and times, in the viewer's locale and time zone.
const whole = new Intl.NumberFormat(undefined, { maximumFractionDigits: 0 });
const fine = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 });
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const dayAndClock = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

export const NONE = '–';

export const number = (value) => (value == null ? NONE : (value < 100 ? fine : whole).format(value));

/** A counter's value, which comes as text because it may exceed the precision of a number. */
export const exact = (text) => whole.format(BigInt(text));

/** The order ID in a parameter; null if it has none. The server says what is wrong with other text. */
export const orderIn = (text) => (/^\d{1,15}$/.test(text) ? Number(text) : null);

export const counted = (count, one, many = `${one}s`) => `${number(count)} ${count === 1 ? one : many}`;

export const share = ({ used, total }) => (total > 0 ? used / total : 0);

export const percent = (part) => `${(part > 0 && part < 0.1 ? fine : whole).format(100 * part)}%`;

export function bytes(count) {
  if (count == null) return NONE;
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return `${number(count / 1024 ** power)} ${units[power]}`;
}

export function duration(millis) {
  const units = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1000]];
  const [unit, size] = units.find(([, each]) => millis >= each) ?? ['ms', 1];
  return `${whole.format(Math.floor(Math.max(0, millis) / size))} ${unit}`;
}

/** The time of day, with the date unless that is today. */
export function time(millis) {
  if (millis == null) return NONE;
  const isToday = new Date(millis).toDateString() === new Date().toDateString();
  return (isToday ? clock : dayAndClock).format(millis);
}

export const timeOfDay = (millis) => clock.format(millis);

/** A constant such as IN_PROGRESS, as words. */
export const words = (constant) => constant[0] + constant.slice(1).toLowerCase().replaceAll('_', ' ');

/** Enough of a generated ID to tell it from others. */
export const shortId = (id) => (/^[\da-f-]{32,}$/.test(id) ? id.slice(0, 8) : id);

/** Whether two IDs, of which one may be shortened, name the same thing. */
export const isSameId = (one, other = '') =>
  one === other || (one.length > other.length ? shortId(one) === other : shortId(other) === one);

/** A text with its generated IDs shortened. */
export const shortIds = (text) => text.replaceAll(/\b([\da-f]{8})(-[\da-f]{4}){3}-[\da-f]{12}\b/g, '$1');
