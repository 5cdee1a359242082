// The figures of each element, in an order of the user's choice.
import type { ElementFigures } from '../../api/types';
import { changed, useAddress } from '../../app/address';
import { type Model, nameIn } from '../../diagram/model';
import { Section } from '../../ui/Page';
import { SortHead, Table } from '../../ui/Table';
import type { Coverage } from './CoverageNote';
import { COLUMNS, FigureCells } from './figures';
import { FIGURE_COLUMNS, SaveFigures } from './SaveFigures';

const STANDARD = '-medianMs';

export interface ElementsProps {
  elements: ElementFigures[];
  model: Model | null | undefined;
  coverage: Coverage;
}

export function Elements({ elements, model, coverage }: ElementsProps) {
  const address = useAddress();
  const sort = address.query.get('sort') ?? STANDARD;
  const column = COLUMNS.find(([field]) => field === sort.replace('-', ''))?.[0];
  const name = ({ elementId }: ElementFigures) => nameIn(model, elementId);
  const rising = (a: ElementFigures, b: ElementFigures) =>
    column ? (a[column] ?? -1) - (b[column] ?? -1) : name(a).localeCompare(name(b));
  const rows = elements.toSorted((a, b) => (sort.startsWith('-') ? rising(b, a) : rising(a, b)));
  return (
    <Section
      title="Elements"
      actions={
        <SaveFigures<ElementFigures>
          entity="durations"
          source={() => rows}
          columns={[['elementId', (row) => row.elementId], ['name', name], ...FIGURE_COLUMNS]}
          coverage={coverage}
        />
      }
    >
      <Table label="Elements">
        <thead>
          <tr>
            <SortHead field="name" standard={STANDARD}>
              Element
            </SortHead>
            {COLUMNS.map(([field, title]) => (
              <SortHead key={field} field={field} standard={STANDARD} class="number">
                {title}
              </SortHead>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.elementId} class={row.elementId === address.query.get('element') ? 'chosen' : undefined}>
              <td class="main">
                {model?.nodes.has(row.elementId) ? (
                  <a href={changed(address, { element: row.elementId })}>{name(row)}</a>
                ) : (
                  <>
                    {row.elementId} {model && <span class="quiet">not in this diagram</span>}
                  </>
                )}
              </td>
              <FigureCells figures={row} />
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
