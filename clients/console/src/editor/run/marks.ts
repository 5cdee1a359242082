// Paths, tokens and coverage on the editor's diagram.
import type Modeler from 'bpmn-js/lib/Modeler';
import type Canvas from 'diagram-js/lib/core/Canvas';
import type Overlays from 'diagram-js/lib/features/overlays/Overlays';
import type { Connection, Shape } from 'diagram-js/lib/model/Types';
import { useEffect } from 'preact/hooks';
import { shapeOf } from '../canvas';

export interface Mark {
  /** Of an element or a sequence flow. One that is not drawn is left out. */
  id: string;
  look: 'passed' | 'active' | 'incident' | 'missed';
  /** Shown in a badge. */
  count?: number;
}

const BADGES = { passed: 'completed', active: 'running', incident: 'incident', missed: 'canceled' };

/** Shows the marks until they change, or the component is unmounted. Pass the same array while nothing changes. */
export function useMarks(modeler: Modeler | null, marks: Mark[]) {
  useEffect(() => {
    if (!modeler || !marks.length) return;
    const canvas = modeler.get<Canvas>('canvas');
    const overlays = modeler.get<Overlays>('overlays');
    const removals = marks.map(({ id, look, count }) => {
      const element = shapeOf(modeler, id) as Shape | Connection | undefined;
      if (!element?.parent) return () => {};
      canvas.addMarker(element, `run-${look}`);
      const html = Object.assign(document.createElement('span'), {
        className: `diagram-badge run-badge ${BADGES[look]}`,
        textContent: String(count),
      });
      const badge =
        count && !element.waypoints && overlays.add(element, 'run', { position: { bottom: 18, left: -12 }, html });
      return () => {
        canvas.removeMarker(element, `run-${look}`);
        if (badge) overlays.remove(badge);
      };
    });
    return () => removals.forEach((remove) => remove());
  }, [modeler, marks]);
}
