// The button and the shortcut that open the global search.
import { useLayoutEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/strings';
import { Button } from '../../ui/Button';
import { Icon } from '../../ui/Icon';
import { SearchDialog } from './SearchDialog';

const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent);

export function GlobalSearch() {
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    function openOnShortcut(event: KeyboardEvent) {
      if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey || event.key.toLowerCase() !== 'k')
        return;
      event.preventDefault();
      // Leaving the page would discard what the user has entered in another dialog.
      if (!document.querySelector('dialog[open]')) setOpen(true);
    }
    addEventListener('keydown', openOnShortcut);
    return () => removeEventListener('keydown', openOnShortcut);
  }, []);
  return (
    <>
      <Button
        class="search-button"
        aria-label={t.globalSearch.title}
        aria-keyshortcuts="Control+K Meta+K"
        onClick={() => setOpen(true)}
      >
        <Icon name="search" />
        <span class="wide-only">{t.globalSearch.title}</span>
        <kbd class="wide-only" aria-hidden="true" data-keys={`${IS_APPLE ? '⌘' : t.globalSearch.control} K`} />
      </Button>
      {isOpen && <SearchDialog onClose={() => setOpen(false)} />}
    </>
  );
}
