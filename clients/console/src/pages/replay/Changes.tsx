import { useMemo } from 'preact/hooks';
import type { ReplayChange, ReplayResult } from '../../api/types';
import { titleOf } from '../../difference/xml';
import { count, counted } from '../../ui/format';
import { Section } from '../../ui/Page';
import { Table } from '../../ui/Table';
import type { ChangedFile } from './files';
import { changeKey } from './groups';

const KINDS: Record<ReplayChange['kind'], string> = {
  PROCESS: 'Process',
  ELEMENT: 'Element',
  FLOW: 'Flow',
  DECISION: 'Decision',
  RULE: 'Rule',
  FORM: 'Form',
};

const MOST_LISTED = 8;

/** Gives the name of a change, or else its ID. A flow is named with its source, because many are called “Yes”. */
function useNames(files: ChangedFile[]) {
  return useMemo(() => {
    const models = new Map<string, Document>();
    for (const { xml, processIds } of files.filter((file) => file.processIds.length)) {
      const model = new DOMParser().parseFromString(xml, 'application/xml');
      for (const id of processIds) models.set(id, model);
    }
    return ({ kind, modelId, id, name }: ReplayChange) => {
      const flow = kind === 'FLOW' && models.get(modelId)?.getElementById(id);
      const source = flow && flow.ownerDocument.getElementById(flow.getAttribute('sourceRef') ?? '');
      if (name && source) return `${name} (from ${titleOf(source)})`;
      return flow ? titleOf(flow) : kind === 'RULE' ? `${name ?? id} of ${modelId}` : (name ?? id);
    };
  }, [files]);
}

const kindOf = ({ kind, type }: ReplayChange) => `${KINDS[kind]} ${type.toLowerCase()}`;

/** What the replay has not tested or not found. */
export function Warnings({ result, files }: { result: ReplayResult; files: ChangedFile[] }) {
  const { changes, unusedModels, unusedAcceptances } = result;
  const nameOf = useNames(files);
  const untested = changes.filter((change) => change.count === 0);
  const texts = [
    ...changes
      .filter(({ kind, type, count }) => kind === 'FORM' && type === 'CHANGED' && count > 0)
      .map(
        ({ id }) =>
          `The fields of the form '${id}' have changed. The replay continues with the variables that users submitted ` +
          'before, so it does not show the paths that the changed form leads to. Try the form with Run in the editor.',
      ),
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
      {untested.length > 0 && (
        <div class="problem replay-untested">
          <strong>
            Not tested: no instance reached {count(untested.length)} of {counted(changes.length, 'change')}.
          </strong>
          <ul aria-label="Untested changes">
            {untested.slice(0, MOST_LISTED).map((change) => (
              <li key={changeKey(change)} class="user-text">
                {kindOf(change)}: {nameOf(change)}
              </li>
            ))}
            {untested.length > MOST_LISTED && <li>and {count(untested.length - MOST_LISTED)} more</li>}
          </ul>
        </div>
      )}
      {texts.map((text) => (
        <p key={text} class="problem user-text">
          {text}
        </p>
      ))}
    </>
  );
}

/** Where the files differ from the default versions, with the instances that reached each place. */
export function Changes({ changes, files }: { changes: ReplayChange[]; files: ChangedFile[] }) {
  const nameOf = useNames(files);
  return (
    <Section title="Changes">
      <Table label="Changes">
        <thead>
          <tr>
            <th>Change</th>
            <th>Name</th>
            <th>ID</th>
            <th class="number">Instances that reached it</th>
          </tr>
        </thead>
        <tbody>
          {changes.map((change) => (
            <tr key={changeKey(change)}>
              <td>{kindOf(change)}</td>
              <td class="user-text">{nameOf(change)}</td>
              <td class="user-text">{change.id === change.modelId ? change.id : `${change.modelId}/${change.id}`}</td>
              <td class="number">{change.count ? count(change.count) : <strong>Not tested</strong>}</td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
