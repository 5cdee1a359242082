// The pages in groups: a side bar that collapses to icons, or a drawer on narrow screens.
import './navigation.css';
import { useLayoutEffect } from 'preact/hooks';
import { lookUp, t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Icon } from '../ui/Icon';
import { places } from './entrance';
import { useManual } from './manual';
import { sidebar } from './preferences';
import { isRoomRefused, useYielding, wantsRoom } from './room';
import { GROUPS } from './routes';
import { store, useStore } from './store';

export const isDrawerOpen = store(false);
const closeDrawer = () => isDrawerOpen.set(false);

function closeDrawerOnEscape({ key }: KeyboardEvent) {
  if (key !== 'Escape') return;
  isDrawerOpen.set(false);
  document.querySelector<HTMLElement>('.bar-menu')?.focus();
}

export function Navigation({ place, guide }: { place: string; guide?: string }) {
  const manual = useManual();
  const isOpen = useStore(isDrawerOpen);
  const isYielding = useYielding();
  const isCollapsed = useStore(sidebar) === 'collapsed' || isYielding;
  useLayoutEffect(() => {
    if (!isOpen) return;
    document.querySelector<HTMLElement>('#places a')?.focus();
    addEventListener('keydown', closeDrawerOnEscape);
    return () => removeEventListener('keydown', closeDrawerOnEscape);
  }, [isOpen]);
  const all = places();
  const groups = GROUPS.map((name) => ({ name, pages: all.filter(([, { group }]) => group === name) })).filter(
    ({ pages }) => pages.length,
  );
  if (!groups.length) return null;
  const toggle = isCollapsed ? t.shell.expand : t.shell.collapse;
  return (
    <div
      class={`sidebar ${isOpen ? 'open' : ''} ${isCollapsed ? 'collapsed' : ''} ${isYielding ? 'yielding' : ''}`}
      onClick={closeDrawer}
    >
      <nav id="places" aria-label={t.shell.navigation}>
        {groups.map(({ name, pages }) => (
          <div key={name} class="sidebar-group" role="group" aria-label={t.places[name]}>
            {all.length > 2 && (
              <p class="sidebar-heading" aria-hidden="true">
                {t.places[name]}
              </p>
            )}
            {pages.map(([path, { title, icon }]) => (
              <a
                key={path}
                href={`#/${path}`}
                title={isCollapsed ? lookUp(t.places, title) : undefined}
                aria-current={path === place ? 'page' : undefined}
              >
                {icon && <Icon name={icon} />}
                <span class="sidebar-text">{lookUp(t.places, title)}</span>
              </a>
            ))}
          </div>
        ))}
        {manual && (
          <div class="sidebar-group">
            <a href={guide ? `${manual}${guide}.html` : manual} target="_blank" title={t.shell.guideHint}>
              <Icon name="guide" />
              <span class="sidebar-text">{t.shell.guide}</span>
            </a>
          </div>
        )}
        <Button
          kind="plain"
          class="sidebar-toggle"
          title={toggle}
          onClick={() => {
            if (wantsRoom.get()) isRoomRefused.set(isCollapsed);
            sidebar.set(isCollapsed ? 'expanded' : 'collapsed');
          }}
        >
          <Icon name="sidebar" />
          <span class="sidebar-text">{toggle}</span>
        </Button>
      </nav>
    </div>
  );
}
