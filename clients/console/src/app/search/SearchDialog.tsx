// The global search: a combobox whose options lead to pages.
import './search.css';
import { useId, useLayoutEffect, useState } from 'preact/hooks';
import { explain } from '../../api/client';
import { lookUp, t } from '../../i18n/strings';
import { Dialog } from '../../ui/Dialog';
import { go } from '../address';
import type { Result } from './results';
import { useResults } from './useResults';

const MAX_LENGTH = 256;

export function SearchDialog({ onClose }: { onClose: () => void }) {
  const id = useId();
  const [typed, setTyped] = useState('');
  const [position, setPosition] = useState(0);
  /** Enter was pressed before the results arrived, as happens after pasting a key. */
  const [isEntered, setEntered] = useState(false);
  const { results, isSearching, error } = useResults(typed.trim());
  const at = Math.min(position, results.length - 1);

  function open({ href }: Result) {
    onClose();
    go(href);
  }

  function press(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined || event.isComposing) return;
    event.preventDefault();
    if (!step) setEntered(true);
    else if (results.length) setPosition((at + step + results.length) % results.length);
  }

  useLayoutEffect(() => {
    if (!isEntered) return;
    if (results[at]) open(results[at]);
    else if (!isSearching) setEntered(false);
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
        maxLength={MAX_LENGTH}
        onKeyDown={press}
        onInput={({ currentTarget }) => {
          setTyped(currentTarget.value);
          setPosition(0);
          setEntered(false);
        }}
      />
      <div id={id} class="search-results" role="listbox" aria-label={t.globalSearch.results} hidden={!results.length}>
        {results.map((one, index) => (
          <div
            key={index}
            id={`${id}-${index}`}
            role="option"
            aria-selected={index === at}
            onClick={() => open(one)}
            onPointerMove={() => setPosition(index)}
          >
            <span class="search-title">{one.title}</span> <span class="search-detail">{one.detail}</span>{' '}
            <span class="search-kind">{lookUp(t.globalSearch.kinds, one.kind)}</span>
          </div>
        ))}
      </div>
      {Boolean(error) && (
        <p class="problem user-text" role="alert">
          {t.globalSearch.incomplete} {explain(error)}
        </p>
      )}
      <p class="hint" role="status">
        {isSearching
          ? t.globalSearch.searching
          : results.length
            ? t.globalSearch.found(results.length)
            : t.globalSearch.none}
      </p>
    </Dialog>
  );
}
