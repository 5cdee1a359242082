// From what is known of elements to how each is drawn: its classes, its badges, and the same in words.
import { ancestors, type ModelNode } from './model';

/** The number of an element's instances in each state, from the API's statistics. */
export type Counts = { active?: number; incidents?: number; completed?: number; canceled?: number };

/** `value` is from 0 (cold) to 1 (the hottest). */
export type Heat = { value: number; label: string };

/** The part of an element in a change that is being planned, or in the difference between two versions. */
export type Role = 'chosen' | 'leaving' | 'arriving' | 'added' | 'removed' | 'changed' | 'moved';

/** What a diagram shows on top of the model, each by the id of an element. */
export type Marks = {
  counts?: ReadonlyMap<string, Counts> | undefined;
  /** Whether elements that have ended get a badge too: `repeated` if they did so more than once. */
  ended?: 'always' | 'repeated' | undefined;
  /** The sequence flows that were taken. */
  taken?: ReadonlySet<string> | undefined;
  /** The sequence flows whose conditions have caused an incident. */
  faulty?: ReadonlySet<string> | undefined;
  heat?: ReadonlyMap<string, Heat> | undefined;
  roles?: ReadonlyMap<string, Role> | undefined;
  /** The messages of a deployment. */
  warnings?: ReadonlyMap<string, string[]> | undefined;
  selected?: string | null | undefined;
};

export type Badge = {
  kind: 'running' | 'incident' | 'completed' | 'canceled' | 'heat' | 'warning';
  text: string;
  words: string;
};
export type Look = { classes: string[]; badges: Badge[]; heat?: number };

const SHORT = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 1 });

function badge(kind: Badge['kind'], count: number, words: string): Badge {
  const whole = count.toLocaleString('en');
  return { kind, text: count < 100_000 ? whole : SHORT.format(count), words: `${whole} ${words}` };
}

/** The incidents of each element, with those of everything in it. */
export function incidentsWithin(counts: ReadonlyMap<string, Counts>, nodes: ReadonlyMap<string, ModelNode>) {
  const within = new Map<string, number>();
  for (const [id, { incidents = 0 }] of counts) {
    if (!incidents) continue;
    for (const one of [id, ...ancestors(nodes, id).map((node) => node.id)])
      within.set(one, (within.get(one) ?? 0) + incidents);
  }
  return within;
}

/** The look of each element that differs from the plain model. */
export function looksOf(marks: Marks, nodes: ReadonlyMap<string, ModelNode>): Map<string, Look> {
  const looks = new Map<string, Look>();
  const of = (id: string) => looks.get(id) ?? (looks.set(id, { classes: [], badges: [] }).get(id) as Look);
  const counts = marks.counts ?? new Map<string, Counts>();
  const within = incidentsWithin(counts, nodes);
  for (const id of new Set([...counts.keys(), ...within.keys()])) {
    const { active = 0, incidents: own = 0, completed = 0, canceled = 0 } = counts.get(id) ?? {};
    const incidents = within.get(id) ?? 0;
    const { classes, badges } = of(id);
    const state = incidents ? 'incident' : active ? 'running' : completed ? 'completed' : canceled ? 'canceled' : '';
    if (state) classes.push(`is-${state}`);
    if (incidents) badges.push(badge('incident', incidents, incidents === 1 ? 'incident' : 'incidents'));
    // A sub-process that has stopped inside is not also called running.
    if (active > incidents - own) badges.push(badge('running', active, 'running'));
    const least = marks.ended === 'always' ? 1 : marks.ended === 'repeated' && (active || incidents) ? 1 : 2;
    if (marks.ended && completed >= least) badges.push(badge('completed', completed, 'completed'));
    if (marks.ended && canceled) badges.push(badge('canceled', canceled, 'canceled'));
  }
  for (const id of marks.taken ?? []) of(id).classes.push('is-taken');
  for (const id of marks.faulty ?? []) of(id).classes.push('is-faulty');
  for (const [id, { value, label }] of marks.heat ?? []) {
    const look = of(id);
    look.heat = Math.min(1, Math.max(0, value || 0));
    look.classes.push('is-hot');
    if (label) look.badges.push({ kind: 'heat', text: label, words: label });
  }
  for (const [id, messages] of marks.warnings ?? []) {
    // A collapsed sub-process hides its elements, so it shows their warnings too.
    for (const one of [id, ...ancestors(nodes, id).map((node) => node.id)]) of(one).classes.push('is-warned');
    of(id).badges.push({ kind: 'warning', text: String(messages.length), words: `Warning: ${messages.join(' ')}` });
  }
  for (const [id, role] of marks.roles ?? []) of(id).classes.push(`is-${role}`);
  if (marks.selected) of(marks.selected).classes.push('is-selected');
  return looks;
}
