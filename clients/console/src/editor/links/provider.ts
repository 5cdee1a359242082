// Adds a `Linker` to the groups of the properties panel that name a form, a decision or a process.
import { h as panelElement } from '@bpmn-io/properties-panel/preact';
import { useLayoutEffect, useRef } from '@bpmn-io/properties-panel/preact/hooks';
import type { Element } from 'bpmn-js/lib/model/Types';
import { h, render } from 'preact';
import { type Store, store, useStore } from '../../app/store';
import { type Call, CALLS, hasOtherForm } from './calls';
import type { Services } from './extensions';
import { Linker } from './Linker';
import type { Links } from './links';
import { StartSelectionModule } from './start-selection';

interface EntryProps {
  id: string;
  services: Services;
  element: Element;
  call: Call;
}

interface Group {
  id: string;
  entries?: object[];
}

/** After the providers of the library. */
const PRIORITY = 100;

function Connected(props: EntryProps) {
  const links = useStore(props.services.get<Store<Links | null>>('links'));
  return links && h(Linker, { ...props, links });
}

/** The panel has a Preact of its own, so the console's components are rendered into an empty element of it. */
function Entry(props: EntryProps) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => render(h(Connected, { ...props }), host.current!));
  useLayoutEffect(() => {
    const node = host.current!;
    return () => render(null, node);
  }, []);
  return panelElement('div', { class: 'bio-properties-panel-entry', 'data-entry-id': props.id, ref: host });
}

function addLinkers(panel: { registerProvider(priority: number, provider: object): void }, services: Services) {
  panel.registerProvider(PRIORITY, {
    getGroups: (element: Element) => (groups: Group[]) =>
      groups.map((group) => {
        const call = CALLS[group.id];
        if (!call || !group.entries || (call.kind === 'form' && hasOtherForm(element))) return group;
        return { ...group, entries: [{ id: `${group.id}Link`, component: Entry, services, call }, ...group.entries] };
      }),
  });
}

/** The page sets the store `links`, see pages/editor/useLinks.ts. */
export const LinksModule = {
  __depends__: [StartSelectionModule],
  __init__: [['propertiesPanel', 'injector', addLinkers]],
  links: ['factory', () => store<Links | null>(null)],
};
