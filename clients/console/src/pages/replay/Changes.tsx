import type { ReplayChange, ReplayResult } from '../../api/types';
import { count, counted } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import { changeKey } from './groups';

const KINDS: Record<ReplayChange['kind'], string> = {
  PROCESS: 'Process',
  ELEMENT: 'Element',
  FLOW: 'Flow',
  DECISION: 'Decision',
  RULE: 'Rule',
  FORM: 'Form',
};

/** What the replay has not tested or not found. */
export function Warnings({ result: { changes, unusedModels, unusedAcceptances } }: { result: ReplayResult }) {
  const untested = changes.filter((change) => change.count === 0).length;
  const texts = [
    ...(untested
      ? [`Not tested: no instance reached ${count(untested)} of ${counted(changes.length, 'change')}.`]
      : []),
    ...unusedModels
      .filter((model) => !model.isAccepted)
      .map(
        ({ id, fileName, similarId }) =>
          `Not tested: '${id}' in ${fileName}. Nothing with the same ID is deployed, and no instance uses it. ` +
          (similarId ? `Did you mean '${similarId}'?` : 'Check the ID.'),
      ),
    ...unusedAcceptances.map((id) => `The accepted ID ${id} matches no difference.`),
  ];
  return (
    <>
      {texts.map((text) => (
        <p key={text} class="problem user-text">
          {text}
        </p>
      ))}
    </>
  );
}

/** Where the files differ from the default versions, with the instances that reached each place. */
export const Changes = ({ changes }: { changes: ReplayChange[] }) => (
  <Section title="Changes">
    <Table label="Changes">
      <thead>
        <tr>
          <th>Change</th>
          <th>ID</th>
          <th>Name</th>
          <th class="number">Instances that reached it</th>
        </tr>
      </thead>
      <tbody>
        {changes.map((change) => (
          <tr key={changeKey(change)}>
            <td>
              {KINDS[change.kind]} {change.type.toLowerCase()}
            </td>
            <td class="user-text">{change.id === change.modelId ? change.id : `${change.modelId}/${change.id}`}</td>
            <td class="user-text">{change.name}</td>
            <td class="number">{change.count ? count(change.count) : <strong>Not tested</strong>}</td>
          </tr>
        ))}
      </tbody>
    </Table>
  </Section>
);
