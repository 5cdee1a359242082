// Lets a finding lead to its place in a decision table.
import type Modeler from 'dmn-js/lib/Modeler';
import { useLayoutEffect } from 'preact/hooks';
import { explain } from '../../api/client';
import { notify } from '../../app/notice';

export interface TablePlace {
  /** Of the decision or knowledge model. */
  ownerId: string;
  /** Of a cell, a row, a column or the table. */
  elementId: string;
}

let show: ((place: TablePlace) => Promise<void>) | undefined;

/** Opens the table and puts the cursor into the cell, or into the first cell of a row. */
export function showCell(place: TablePlace) {
  show?.(place).catch((error) => notify(explain(error), true));
}

/** Makes `showCell` work on the editor in this container. */
export function useShowCell(modeler: Modeler | undefined, container: HTMLElement | null) {
  useLayoutEffect(() => {
    if (!modeler || !container) return;
    const own = async ({ ownerId, elementId }: TablePlace) => {
      const view = modeler.getViews().find(({ element }) => element.id === ownerId);
      if (!view) return;
      if (view.element !== modeler.getActiveView()?.element) await modeler.open(view);
      const id = CSS.escape(elementId);
      const cell = container.querySelector(
        `td:is(.input-cell, .output-cell):is([data-element-id="${id}"], [data-row-id="${id}"]), th[data-col-id="${id}"]`,
      );
      cell?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      cell?.querySelector<HTMLElement>('[contenteditable], [tabindex]')?.focus();
    };
    show = own;
    return () => {
      if (show === own) show = undefined;
    };
  }, [modeler, container]);
}
