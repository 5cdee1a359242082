// The panels below the editor, as tabs. Dragging its upper edge changes its height.
import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { store, useStore } from '../../app/store';
import type { Editing, PanelProps } from '../../editor/editing';
import { Button } from '../../ui/Button';
import { Part } from './Part';
import { type PanelPart, PANELS } from './parts';

const MIN_PX = 100;
const STEPS_PX: Record<string, number> = { ArrowUp: 40, ArrowDown: -40 };
const TAB_STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };

type Badge = Parameters<PanelProps['onBadge']>[0];

/** By the name of the panel. */
export type Badges = Record<string, Badge>;

/** Both stay as they are when another file is opened. The drawer is closed while no panel is chosen. */
export const chosenPanel = store<string | null>(null);
const height = store(Math.round(Math.min(320, Math.max(170, innerHeight * 0.22))));

export const panelsOf = ({ kind, folder }: Editing) =>
  PANELS.filter((one) => one.kinds.includes(kind) && (folder || !one.needsFolder));

const maxPx = () => Math.max(MIN_PX, innerHeight - 280);
const resize = (px: number) => height.set(Math.round(Math.min(maxPx(), Math.max(MIN_PX, px))));

function Handle() {
  /** The height plus the pointer's position, while dragging. */
  const offset = useRef<number | null>(null);
  function press(event: KeyboardEvent) {
    const step = STEPS_PX[event.key];
    if (!step) return;
    event.preventDefault();
    resize(height.get() + step);
  }
  return (
    <div
      class="editor-resize"
      role="separator"
      tabIndex={0}
      aria-label="Height of the panel"
      aria-valuemin={MIN_PX}
      aria-valuemax={maxPx()}
      aria-valuenow={useStore(height)}
      onKeyDown={press}
      onPointerDown={({ currentTarget, pointerId, clientY }) => {
        currentTarget.setPointerCapture(pointerId);
        offset.current = height.get() + clientY;
      }}
      onPointerMove={({ clientY }) => offset.current !== null && resize(offset.current - clientY)}
      onLostPointerCapture={() => (offset.current = null)}
    />
  );
}

function moveFocus({ key, target, currentTarget }: KeyboardEvent) {
  const step = TAB_STEPS[key];
  const tabs = [...(currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[role="tab"]')];
  if (step) tabs.at((tabs.indexOf(target as HTMLElement) + step) % tabs.length)?.focus();
}

interface DrawerProps {
  editing: Editing;
  badges: Badges;
  setBadges: (update: (all: Badges) => Badges) => void;
  /** The editor above the drawer. */
  children: ComponentChildren;
}

export function Drawer({ editing, badges, setBadges, children }: DrawerProps) {
  const chosen = useStore(chosenPanel);
  const px = useStore(height);
  const badgeSetters = useMemo(() => {
    const setter = (name: string) => (badge: Badge) =>
      setBadges((all) =>
        all[name]?.text === badge?.text && all[name]?.isBad === badge?.isBad ? all : { ...all, [name]: badge },
      );
    return new Map(PANELS.map((one) => [one, setter(one.name)]));
  }, []);
  const panels = panelsOf(editing);
  const shown = panels.find((one) => one.name === chosen);
  const idOf = ({ name }: PanelPart) => `editor-panel-${name}`;
  return (
    <div class="editor-body" style={{ '--panel-height': `${shown ? px : 0}px` }}>
      {children}
      <div class="editor-drawer">
        {shown && <Handle />}
        <div class="editor-tabs">
          <div role="tablist" aria-label="Panels" onKeyDown={moveFocus}>
            {panels.map((one) => (
              <Button
                key={one.name}
                role="tab"
                aria-selected={one === shown}
                aria-controls={idOf(one)}
                onClick={() => chosenPanel.set(one.name)}
              >
                {one.name}{' '}
                {badges[one.name] && (
                  <span class={`editor-badge ${badges[one.name]?.isBad ? 'bad' : ''}`}>{badges[one.name]?.text}</span>
                )}
              </Button>
            ))}
          </div>
          {shown && (
            <Button kind="plain" onClick={() => chosenPanel.set(null)}>
              Hide panel
            </Button>
          )}
        </div>
        {panels.map((one) => (
          <div
            key={one.name}
            id={idOf(one)}
            class="editor-panel"
            role="tabpanel"
            aria-label={one.name}
            tabIndex={0}
            hidden={one !== shown}
          >
            <Part load={one.load} props={{ editing, isShown: one === shown, onBadge: badgeSetters.get(one)! }} />
          </div>
        ))}
      </div>
    </div>
  );
}
