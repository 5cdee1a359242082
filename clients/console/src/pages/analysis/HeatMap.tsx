// A diagram in the colours of a measure.
import type { ElementFigures, ProcessDefinition } from '../../api/types';
import { changed, go, useAddress } from '../../app/address';
import { theme } from '../../app/preferences';
import { useStore } from '../../app/store';
import { Diagram } from '../../diagram/Diagram';
import { Tabs } from '../../ui/Tabs';
import { heatOf, measureOf, MEASURES } from './heat';

export const useMeasure = () => measureOf(useAddress().query);

/** The scale up to `most`, and the choice of the measure. */
export function HeatChoice({ most }: { most: number }) {
  const address = useAddress();
  const measure = useMeasure();
  const scheme = useStore(theme);
  const tabs = [...MEASURES].map(([heat, one]) => ({
    label: one.name,
    href: changed(address, { heat }),
    current: one === measure,
  }));
  return (
    <>
      {most > 0 && (
        <span class="analysis-scale">
          0 <span class="analysis-colours" data-scheme={scheme} /> <span class="hidden">to</span> {measure.text(most)}
        </span>
      )}
      <Tabs kind="choices" label="Color by" tabs={tabs} />
    </>
  );
}

export interface HeatMapProps {
  definition: ProcessDefinition;
  elements: ElementFigures[];
  most: number;
}

export function HeatMap({ definition, elements, most }: HeatMapProps) {
  const address = useAddress();
  const selected = address.query.get('element');
  return (
    <Diagram
      definitionKey={definition.processDefinitionKey}
      processId={definition.processDefinitionId}
      label={`Heat map of version ${definition.version}`}
      heat={heatOf(elements, useMeasure(), most)}
      selected={selected}
      onSelect={(id) => go(changed(address, { element: id === selected ? null : id }), true)}
    />
  );
}
