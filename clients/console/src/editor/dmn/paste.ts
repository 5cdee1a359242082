// Pastes the rows of a spreadsheet into a decision table.
import type EventBus from 'diagram-js/lib/core/EventBus';
import { explain } from '../../api/client';
import { notify } from '../../app/notice';
import { notation } from '../../i18n/notation';
import { counted } from '../../ui/format';
import { takesClipboard } from '../focus';
import type { Services } from '../links/extensions';
import { type Column, parseRows, rulesOf } from './spreadsheet';

interface Clause {
  label?: string;
  name?: string;
  typeRef?: string;
  inputExpression?: { text?: string; typeRef?: string };
}

interface Row {
  businessObject: object;
  cells: { id: string; businessObject: object }[];
}

interface Table {
  rows: Row[];
  cols: { businessObject: Clause }[];
}

interface Modeling {
  addRow(attributes: { type: string }): Row;
  editCell(cell: { text?: string }, text: string): void;
  editAnnotation(rule: object, text: string | undefined): void;
}

interface Pasted {
  rules: string[][];
  row: number;
  column: number;
}

const COMMAND = 'rules.paste';

const columnsOf = ({ cols }: Table): Column[] => [
  ...cols.map(({ businessObject: { label, name, typeRef, inputExpression: input } }): Column =>
    input
      ? { role: 'input', name: label || input.text || 'Input', type: input.typeRef }
      : { role: 'output', name: label || name || 'Output', type: typeRef },
  ),
  { role: 'annotation', name: 'Annotations' },
];

/** Spreadsheets also offer an HTML table. A tab that only indents a line belongs to an expression. */
const isFromSpreadsheet = (data: DataTransfer) =>
  /<table/i.test(data.getData('text/html')) || /\S\t/.test(data.getData('text/plain'));

function pasteRows(eventBus: EventBus, services: Services) {
  const table = () => services.get<{ getRoot(): Table }>('sheet').getRoot();
  const commands = services.get<{
    register(name: string, handler: object): void;
    execute(name: string, context: Pasted): void;
  }>('commandStack');

  commands.register(COMMAND, {
    preExecute({ rules, row, column }: Pasted) {
      const modeling = services.get<Modeling>('modeling');
      rules.forEach((texts, down) => {
        const rule = table().rows[row + down] ?? modeling.addRow({ type: 'dmn:DecisionRule' });
        texts.forEach((text, right) => {
          const cell = rule.cells[column + right];
          if (cell) modeling.editCell(cell.businessObject, text);
          else modeling.editAnnotation(rule.businessObject, text || undefined);
        });
      });
    },
  });

  /** Begins at the cell that has the focus. If no cell has it, adds rules. */
  function placeOf(focused: HTMLElement) {
    const container = services.get<{ getContainer(): HTMLElement }>('renderer').getContainer();
    const cell = container.contains(focused) ? focused.closest<HTMLElement>('tbody td[data-coords]') : null;
    if (!cell) return takesClipboard(container) ? { row: table().rows.length, column: 0 } : null;
    const [row, column] = cell.dataset.coords!.split(':');
    return { row: Number(row), column: /^\d+$/.test(column!) ? Number(column) : table().cols.length };
  }

  function paste(event: ClipboardEvent) {
    const focused = document.activeElement as HTMLElement;
    const place = placeOf(focused);
    if (!place || !event.clipboardData || !isFromSpreadsheet(event.clipboardData)) return;
    const rows = parseRows(event.clipboardData.getData('text/plain'));
    event.preventDefault();
    event.stopPropagation();
    try {
      const rules = rulesOf(rows, columnsOf(table()).slice(place.column), notation);
      if (!rules.length) throw new Error('The copied cells are empty.');
      // The cell's editor would write its own text back later.
      focused.blur();
      const replaced = Math.min(rules.length, table().rows.length - place.row);
      commands.execute(COMMAND, { rules, ...place });
      const { cells } = table().rows[place.row]!;
      services.get<{ select(cell: unknown): void }>('selection').select(cells[place.column] ?? cells.at(-1));
      notify(
        `Pasted ${counted(rules.length, 'row')}: ${replaced} into existing rules, ${rules.length - replaced} as new rules.`,
      );
    } catch (error) {
      notify(`Nothing was pasted. ${explain(error)}`, true);
    }
  }

  const ended = new AbortController();
  const { signal } = ended;
  document.addEventListener('paste', paste, { capture: true, signal });
  // A rule that was copied in the table would take the place of what the user copies in another program.
  addEventListener('blur', () => services.get<{ clear(): void }>('clipboard').clear(), { signal });
  eventBus.on(['table.destroy', 'diagram.destroy'], () => ended.abort());
}

/** The editor of a cell reports each text that it is given as an edit, which would be an undo step of its own. */
function skipUnchangedCells(modeling: Modeling) {
  const edit = modeling.editCell.bind(modeling);
  modeling.editCell = (cell, text) => ((cell.text ?? '') === text ? undefined : edit(cell, text));
}

export const PasteRowsModule = {
  __init__: [
    ['eventBus', 'injector', pasteRows],
    ['modeling', skipUnchangedCells],
  ],
};
