// Draws the icon of an element's template in place of the symbol of its type.
import type NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import type { Shape } from 'diagram-js/lib/model/Types';
import type { Model } from './model';

const SIZE = 18;
const INSET = 5;
/** Above that of bpmn-js's own renderer. */
const PRIORITY = 1250;

type Draw = (parent: SVGElement, element: Shape, options: object) => SVGElement;

/** Call it before the import. An SVG in an `<image>` runs no scripts and loads nothing. */
export function drawIcons(viewer: NavigatedViewer, { nodes }: Model) {
  const { handlers } = viewer.get<{ handlers: Record<string, Draw | undefined> }>('bpmnRenderer');
  viewer.on('render.shape', PRIORITY, ({ gfx, element }: { gfx: SVGElement; element: Shape & { type: string } }) => {
    const node = nodes.get(element.id);
    const draw = handlers[element.type.endsWith('Task') ? 'bpmn:Task' : element.type];
    if (!node?.icon || !draw || node.type.endsWith('Gateway')) return undefined;
    const shape = draw(gfx, element, { renderIcon: false });
    const offset = node.type.endsWith('Event') ? (element.width - SIZE) / 2 : INSET;
    const image = document.createElementNS('http://www.w3.org/2000/svg', 'image');
    for (const [name, value] of Object.entries({ href: node.icon, x: offset, y: offset, width: SIZE, height: SIZE }))
      image.setAttribute(name, String(value));
    gfx.append(image);
    return shape;
  });
}
