// The global search: a combobox whose options lead to pages.
import './search.css';
import { useId, useLayoutEffect, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { lookUp, t } from '../../i18n/strings';
import { pasteAsTabs } from '../../search/entries';
import { around } from '../../search/text';
import { Dialog } from '../../ui/Dialog';
import { go } from '../address';
import { idOf, isList, type Result, type Source } from './results';
import { useResults } from './useResults';

const sourceNames = (names: Source['name'][]) => names.map((name) => t.globalSearch.sources[name]).join(', ');

function Marked({ text = '', match }: { text?: string; match: string }) {
  const parts = around(text, match);
  if (!parts) return <>{text}</>;
  return (
    <>
      {parts[0]}
      <mark>{parts[1]}</mark>
      {parts[2]}
    </>
  );
}

export function SearchDialog({ onClose }: { onClose: () => void }) {
  const id = useId();
  const [typed, setTyped] = useState('');
  /** The highlighted result stays the same while others arrive. */
  const [chosen, setChosen] = useState('');
  /** Enter was pressed before the results arrived, as happens after pasting a key. */
  const [isEntered, setEntered] = useState(false);
  const text = typed.trim();
  const { results, isFirstFinal, searching, cut, failed, failure, list } = useResults(text);
  const at = results.length
    ? Math.max(
        0,
        results.findIndex((one) => idOf(one) === chosen),
      )
    : -1;

  function open({ href }: Result) {
    onClose();
    go(href);
  }

  function press(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined || event.isComposing) return;
    event.preventDefault();
    if (!results.length) setEntered(!step);
    else if (step) setChosen(idOf(results[(at + step + results.length) % results.length]!));
    else open(results[at]!);
  }

  useLayoutEffect(() => {
    if (!isEntered || !isFirstFinal) return;
    if (results[0]) open(results[0]);
    else setEntered(false);
  });
  useLayoutEffect(() => void document.getElementById(`${id}-${at}`)?.scrollIntoView({ block: 'nearest' }), [at]);

  return (
    <Dialog title={t.globalSearch.title} onClose={onClose}>
      <input
        class="search-input"
        role="combobox"
        aria-label={t.globalSearch.field}
        placeholder={t.globalSearch.field}
        aria-autocomplete="list"
        aria-expanded={results.length > 0}
        aria-controls={id}
        aria-activedescendant={at < 0 ? undefined : `${id}-${at}`}
        autocomplete="off"
        spellcheck={false}
        onPaste={pasteAsTabs}
        onKeyDown={press}
        onInput={({ currentTarget }) => {
          setTyped(currentTarget.value);
          setChosen('');
          setEntered(false);
        }}
      />
      <div id={id} class="search-results" role="listbox" aria-label={t.globalSearch.results} hidden={!results.length}>
        {results.map((one, index) => (
          <div
            key={idOf(one)}
            class={isList(one) ? 'search-all' : undefined}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === at}
            onClick={() => open(one)}
            onPointerMove={() => setChosen(idOf(one))}
          >
            <span class="search-title">
              <Marked text={one.title} match={isList(one) ? '' : text} />
            </span>{' '}
            <span class="search-detail">
              <Marked text={one.detail} match={text} />
            </span>{' '}
            <span class="search-kind">{lookUp(t.globalSearch.kinds, one.kind)}</span>
          </div>
        ))}
      </div>
      {list && list.missing.length > 0 && (
        <p class="problem user-text not-found" role="status" tabIndex={0}>
          {t.filters.notFound(list.missing, list.size)}
        </p>
      )}
      {failed.length > 0 && (
        <p class="problem user-text" role="alert">
          {t.globalSearch.failed(sourceNames(failed))} {explain(failure)}
        </p>
      )}
      <p class="hint" role="status">
        {searching.length > 0
          ? t.globalSearch.searching(results.length ? sourceNames(searching) : '')
          : results.length > 0
            ? t.globalSearch.found(results.length)
            : !failed.length && !cut.length && t.globalSearch.none}{' '}
        {cut.length > 0 && t.globalSearch.cut(sourceNames(cut))}
      </p>
    </Dialog>
  );
}
