// The charts on a user's dashboard. The browser stores what they show, but none of their data.
import { store, useStore } from '../../app/store';
import { user } from '../../app/user';

export const MAX_PINS = 12;
export const MAX_TITLE_LENGTH = 100;
const CHARTS = ['instances', 'incidents', 'groups', 'heat'] as const;

export interface Pin {
  id: number;
  title: string;
  chart: (typeof CHARTS)[number];
  /** The query of the Analysis page that shows the chart. */
  query: string;
}

/** Several servers may be behind one host, each below its own path. */
const storageKey = () => `skep-dashboard ${JSON.stringify([location.pathname, user().name])}`;

const isPin = (one: Partial<Pin> | null): one is Pin =>
  Number.isSafeInteger(one?.id) &&
  typeof one?.title === 'string' &&
  typeof one.query === 'string' &&
  CHARTS.includes(one.chart!);

/** Skips what is not a pin. */
function read(): Pin[] {
  try {
    return (JSON.parse(localStorage.getItem(storageKey()) ?? '[]') as Pin[]).filter(isPin).slice(0, MAX_PINS);
  } catch {
    return [];
  }
}

const revision = store({});
addEventListener('storage', () => revision.set({}));

/** Follows the changes in all tabs. */
export function usePins() {
  useStore(revision);
  return read();
}

function write(pins: Pin[]) {
  try {
    localStorage.setItem(storageKey(), JSON.stringify(pins));
  } catch {
    throw new Error('The browser did not store the dashboard. Allow this site to store data.');
  }
  revision.set({});
}

function checked(title: string) {
  if (!title.trim()) throw new Error('Enter a title.');
  return title.trim();
}

export function addPin(pin: Omit<Pin, 'id'>) {
  const pins = read();
  if (pins.length >= MAX_PINS) throw new Error(`The dashboard holds up to ${MAX_PINS} charts. Remove one first.`);
  write([...pins, { ...pin, title: checked(pin.title), id: Math.max(0, ...pins.map(({ id }) => id)) + 1 }]);
}

export const renamePin = (id: number, title: string) =>
  write(read().map((pin) => (pin.id === id ? { ...pin, title: checked(title) } : pin)));

export const removePin = (id: number) => write(read().filter((pin) => pin.id !== id));

/** One place earlier (-1) or later (1). */
export function movePin(id: number, step: number) {
  const pins = read();
  const at = pins.findIndex((pin) => pin.id === id);
  if (pins[at] && pins[at + step]) write(pins.with(at, pins[at + step]!).with(at + step, pins[at]));
}
