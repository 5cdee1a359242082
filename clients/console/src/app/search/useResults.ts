// Runs the global search while the user types.
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { type Answer, capped, idOf, matching, type Source } from './results';
import { nameSources, pages, sourcesOf } from './sources';

const TYPING_PAUSE_MS = 200;

/** A source with its answer, once it has one. */
type Part = Partial<Answer> & Pick<Source, 'name'>;

/** Each answer is shown as it arrives. Aborting a request also ends its scan on the server. */
function useAnswers(sources: Source[], delayMs: number): Part[] {
  const answers = useMemo(() => new Map<Source, Answer>(), [sources]);
  const [, redraw] = useState({});
  useLayoutEffect(() => {
    const ended = new AbortController();
    function askAfter(earlier?: Source) {
      for (const source of sources.filter(({ after }) => after === earlier)) void ask(source);
    }
    async function ask(source: Source) {
      const answer = await source.read(ended.signal).catch((failure: unknown) => ({ results: [], failure }));
      if (ended.signal.aborted) return;
      answers.set(source, answer);
      redraw({});
      askAfter(source);
    }
    const timer = setTimeout(() => askAfter(), delayMs);
    return () => {
      clearTimeout(timer);
      ended.abort();
    };
  }, [sources]);
  return sources.map((source) => ({ name: source.name, ...answers.get(source) }));
}

const namesOf = (parts: Part[], holds: (part: Part) => unknown) => [
  ...new Set(parts.filter(holds).map(({ name }) => name)),
];

export function useResults(text: string) {
  const names = useAnswers(useMemo(nameSources, []), 0);
  const items = useAnswers(
    useMemo(() => (text ? sourcesOf(text) : []), [text]),
    TYPING_PAUSE_MS,
  );
  const matches = matching([...pages(), ...names.flatMap(({ results = [] }) => results)], text);
  const named: Part = { name: 'names', results: capped(matches), isCut: capped(matches).length < matches.length };
  const [exact, others] = [items.filter(({ name }) => name === 'keys'), items.filter(({ name }) => name !== 'keys')];
  const ofNames = [named, ...names.map((one) => ({ ...one, results: one.results && [] }))];
  // A number is a key rather than part of a name.
  const ofNumber = exact.every(({ results }) => results) ? [...exact, ...ofNames, ...others] : items;
  const parts: Part[] = !text
    ? [{ name: 'names', results: pages() }]
    : /^\d+$/.test(text)
      ? ofNumber
      : [...ofNames, ...items];
  const first = parts.find(({ results }) => !results || results.length);
  return {
    results: [...new Map(parts.flatMap(({ results = [] }) => results).map((one) => [idOf(one), one])).values()],
    /** Whether no source that is still searching can have a result before the first. */
    isFirstFinal: !first || Boolean(first.results),
    searching: namesOf(parts, ({ results }) => !results),
    cut: namesOf(parts, ({ isCut }) => isCut),
    failed: namesOf(parts, ({ failure }) => failure),
    failure: parts.find(({ failure }) => failure)?.failure,
    list: parts.find(({ list }) => list)?.list,
  };
}
