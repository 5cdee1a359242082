// What panels do with the diagram of the BPMN editor.
import type Modeler from 'bpmn-js/lib/Modeler';
import type Canvas from 'diagram-js/lib/core/Canvas';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';
import type Selection from 'diagram-js/lib/features/selection/Selection';
import type { Element } from 'diagram-js/lib/model/Types';

/** A panel's effect can still get a modeler that was just destroyed. That has no container, and cannot draw its elements. */
export const shapeOf = (modeler: Modeler, id: string) =>
  modeler.get<Canvas>('canvas').getContainer()
    ? (modeler.get<ElementRegistry>('elementRegistry').get(id) as Element | undefined)
    : undefined;

/** Selects an element, if the diagram has it, and scrolls to it. */
export function selectElement(modeler: Modeler, id: string) {
  const element = shapeOf(modeler, id);
  if (element?.parent) modeler.get<Canvas>('canvas').scrollToElement(element);
  if (element) modeler.get<Selection>('selection').select(element.parent ? element : null);
}

/** Adds a class to each element that the diagram has, and returns a function that removes them. */
export function addMarkers(modeler: Modeler, markers: [id: string, name: string][]) {
  const canvas = modeler.get<Canvas>('canvas');
  const drawn = markers.filter(([id]) => shapeOf(modeler, id)?.parent);
  for (const [id, name] of drawn) canvas.addMarker(id, name);
  return () => {
    for (const [id, name] of drawn) if (shapeOf(modeler, id)) canvas.removeMarker(id, name);
  };
}
