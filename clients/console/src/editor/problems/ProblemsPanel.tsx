// The findings of `skep check` for the draft, in a list and on the diagram.
import './problems.css';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { explain, post } from '../../api/client';
import type { DraftCheck, DraftCheckRequest } from '../../api/types';
import { REPLAY } from '../../app/needs';
import { lacks } from '../../app/user';
import { releaseOf } from '../../pages/editor/set';
import { Button } from '../../ui/Button';
import { selectElement } from '../canvas';
import type { Editing, PanelProps } from '../editing';
import { encodeFile } from '../encodeFile';
import { useDelayed } from '../useDelayed';
import { entriesOf, type Entry } from './findings';
import { markFindings, markPath } from './marks';
import { showCell } from './showCell';

const LEVELS = { error: 'Error', warning: 'Warning', unfinished: 'To do' };

const releaseNames = (set: Editing['set']) => releaseOf(set?.members ?? []).map((one) => one.file.name);

async function check({ draft, others, tenantId, folder, set }: Editing, signal: AbortSignal) {
  const files = [draft, ...others].map(encodeFile);
  // The broker of `skep dev` also has definitions that were deleted from the folder.
  const request: DraftCheckRequest = { files, fileName: draft.name, tenantId, includeDeployed: !folder };
  const report = await post<DraftCheck>('drafts/check', request, signal);
  if (folder) return report;
  // A folder is deployed as a whole, but a draft on a cluster does not depend on the errors of drafts outside its set.
  const names = [draft.name, ...releaseNames(set)];
  return { ...report, findings: report.findings.filter(({ file }) => !file || names.includes(file)) };
}

/** Why the list may lack findings. */
function gapsOf({ searches }: DraftCheck, { kind, draft }: Editing) {
  const own = searches.filter((one) => one.file === draft.name);
  if (kind === 'bpmn' && !own.length) return ['The search for deadlocks starts when the process can be deployed.'];
  return own
    .filter((one) => !one.complete)
    .map(({ processId, reason }) => {
      const search = processId ? `The search of “${processId}”` : 'The search';
      return `${search} is incomplete and may have missed problems, because ${reason}.`;
    });
}

export default function ProblemsPanel({ editing, isShown, onBadge }: PanelProps) {
  const { draft, others, tenantId, folder, modeler } = editing;
  const lack = lacks(REPLAY);
  const othersText = useMemo(() => JSON.stringify(others), [others]);
  const { data, error, isStale, retry } = useDelayed(
    async (signal) => (lack ? undefined : check(editing, signal)),
    // On a cluster, a missing definition may have been deployed since the panel was last shown.
    [draft.name, draft.text, othersText, String(releaseNames(editing.set)), tenantId, !folder && isShown],
  );
  const entries = useMemo(() => entriesOf(data?.findings ?? [], editing), [data, modeler]);
  const gaps = data ? gapsOf(data, editing) : [];
  const [chosenKey, choose] = useState('');
  const chosen = entries.find((one) => one.key === chosenKey) ?? entries.find((one) => one.finding.path.length);

  useLayoutEffect(() => {
    const isBad = entries.some((one) => one.level !== 'unfinished');
    if (error) onBadge({ text: 'failed', isBad: true });
    else if (entries.length) onBadge({ text: String(entries.length), isBad });
    else onBadge(data ? { text: gaps.length ? 'incomplete' : '0' } : null);
  }, [entries, error]);
  // A shape that the user moves or replaces needs its marks again.
  useEffect(() => (modeler ? markFindings(modeler, entries) : undefined), [entries, draft.text]);
  useEffect(
    () => (modeler && chosen && isShown ? markPath(modeler, chosen.finding.path) : undefined),
    [chosen, isShown, draft.text],
  );

  function select({ key, shapeId, cell }: Entry) {
    choose(key);
    if (modeler && shapeId) selectElement(modeler, shapeId);
    if (cell) showCell(cell);
  }

  if (lack) return <p class="quiet">The draft is not checked. {lack}</p>;
  const status = data && !isStale ? (gaps.length ? gaps.join(' ') : entries.length ? '' : 'No problems found.') : '';
  return (
    <div class="problems" aria-busy={isStale}>
      {Boolean(error) && (
        <p class="problem user-text">
          The check has failed. {explain(error)} <Button onClick={retry}>Try again</Button>
        </p>
      )}
      {entries.length > 0 && (
        <ul aria-label="Findings">
          {entries.map((entry) => (
            <li key={entry.key}>
              <Button class="finding" pressed={entry === chosen} onClick={() => select(entry)}>
                <span class={`finding-level ${entry.level}`}>{LEVELS[entry.level]}</span>{' '}
                <span class="finding-element">{entry.title}</span>{' '}
                <span class="user-text">{entry.finding.message}</span>
              </Button>
              {entry === chosen && entry.finding.path.length > 0 && (
                <ol class="finding-path" aria-label="Path">
                  {entry.finding.path.map((step, at) => (
                    <li key={at}>
                      <span class="finding-badge numbered">{at + 1}</span> {step.text}
                    </li>
                  ))}
                </ol>
              )}
            </li>
          ))}
        </ul>
      )}
      <p class="quiet user-text" role="status">
        {isStale ? 'Checking…' : status}
      </p>
    </div>
  );
}
