// How a decision decides. dmn-js draws tables and literal expressions; the boxes that hold them are drawn here.
import type { DecisionInstance } from '../../api/types';
import { Empty } from '../../ui/Empty';
import { Table } from '../../ui/Table';
import { childOf, childrenOf, fileOf, type GraphNode, logicOf, textOf } from './model';
import { useDrawn } from './useDrawn';

const TITLES: Record<string, string> = {
  decisionTable: 'Table',
  literalExpression: 'Expression',
  context: 'Context',
  invocation: 'Invocation',
  relation: 'Relation',
  list: 'List',
};

export function Logic({ node, evaluated }: { node: GraphNode; evaluated?: DecisionInstance }) {
  const logic = logicOf(node.element);
  const kind = logic?.localName ?? '';
  return (
    <section class="card">
      <div class="card-head">
        <h2>{TITLES[kind] ?? `Function ${node.name}`}</h2>
        {kind === 'decisionTable' && evaluated && (
          <span class="quiet">
            {evaluated.matchedRules?.length ? 'Matched rules are highlighted' : 'No rule matched'}
          </span>
        )}
      </div>
      {logic && (kind === 'decisionTable' || kind === 'literalExpression') ? (
        <Drawn logic={logic} name={node.name} evaluated={evaluated} />
      ) : (
        <Boxed logic={logic} name={node.name} />
      )}
    </section>
  );
}

function Drawn({ logic, name, evaluated }: { logic: Element; name: string; evaluated?: DecisionInstance }) {
  const { container, failure, isBusy } = useDrawn(
    ({ drawLogic }, into, signal) => drawLogic(into, fileOf(logic, name), evaluated, signal),
    [logic, evaluated?.decisionEvaluationInstanceKey],
  );
  return (
    <>
      {failure && <Empty title="The decision logic cannot be displayed">{failure}</Empty>}
      <div class="decision-logic" ref={container} aria-busy={isBusy} />
    </>
  );
}

const nameOf = (element: Element | undefined) => element?.getAttribute('name') ?? '';

function Boxed({ logic, name }: { logic: Element | undefined; name: string }) {
  if (!logic) return <span class="quiet">–</span>;
  const entries = (rows: [string, Element | undefined][]) => (
    <dl class="boxed">
      {rows.map(([title, inner], at) => (
        <div key={at}>
          <dt class="user-text">{title}</dt>
          <dd>
            <Boxed logic={inner} name={title} />
          </dd>
        </div>
      ))}
    </dl>
  );
  const named = (entry: string, naming: string) =>
    childrenOf(logic, entry).map((one): [string, Element | undefined] => [
      nameOf(childOf(one, naming)) || 'Result',
      logicOf(one),
    ]);
  const items = (of: Element) =>
    [...of.children].filter((one) => !/^(description|extensionElements)$/.test(one.localName));

  switch (logic.localName) {
    case 'literalExpression':
      return <code class="mono user-text">{textOf(logic)}</code>;
    case 'decisionTable':
      return <Drawn logic={logic} name={name} />;
    case 'context':
      return entries(named('contextEntry', 'variable'));
    case 'invocation':
      return entries([['Calls', logicOf(logic)], ...named('binding', 'parameter')]);
    case 'list':
      return entries(items(logic).map((one, at) => [String(at + 1), one]));
    case 'relation':
      return (
        <Table label={name}>
          <thead>
            <tr>
              {childrenOf(logic, 'column').map((column) => (
                <th key={column.id}>{nameOf(column)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {childrenOf(logic, 'row').map((row) => (
              <tr key={row.id}>
                {items(row).map((cell) => (
                  <td key={cell.id}>
                    <Boxed logic={cell} name={name} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </Table>
      );
    default:
      return (
        <>
          <p class="quiet user-text boxed-parameters">
            Parameters: {childrenOf(logic, 'formalParameter').map(nameOf).join(', ') || 'none'}
          </p>
          <Boxed logic={logicOf(logic)} name={name} />
        </>
      );
  }
}
