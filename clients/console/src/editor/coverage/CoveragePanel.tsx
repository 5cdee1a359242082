// The tab Tests: the folder's scenarios against the draft, and what they cover. They also run while it is hidden,
// so that its badge shows a failure.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { post } from '../../api/client';
import { Button } from '../../ui/Button';
import { Empty, Loading } from '../../ui/Empty';
import { Section } from '../../ui/Page';
import { State } from '../../ui/State';
import type { PanelProps } from '../editing';
import { filesOf } from '../run/files';
import { type Mark, useMarks } from '../run/marks';
import '../run/run.css';
import { useAnswer } from '../run/useAnswer';

/** How often each element or flow was reached, by its ID. */
type Visits = Record<string, number>;

interface Scenario {
  fileName: string;
  /** Null for a file that cannot run. */
  name: string | null;
  /** Why it has failed; null if it has passed. */
  details: string | null;
  visits: Visits;
}

/** The response of `POST /v2/dev/tests`, which `openapi.yaml` does not describe. */
interface Tests {
  summary: string;
  scenarios: Scenario[];
  coverage: { processId: string; summary: string; visits: Visits }[];
  warnings: string[];
}

const keyOf = ({ fileName, name }: Scenario) => `${fileName}/${name}`;

const markOf = ([id, count]: [string, number]): Mark => ({ id, look: count ? 'passed' : 'missed' });

export default function CoveragePanel({ editing, isShown, onBadge }: PanelProps) {
  const [round, setRound] = useState(0);
  const [chosenKey, setChosenKey] = useState('');
  const runAll = (signal: AbortSignal) => post<Tests>('dev/tests', { files: filesOf(editing).files }, signal);
  const {
    data: tests,
    problem,
    isStale,
  } = useAnswer(editing, editing.folder ? runAll : null, [round, editing.folder?.scenarioChangeCount]);
  const chosen = tests?.scenarios.find((one) => keyOf(one) === chosenKey);
  const marks = useMemo(
    () =>
      (!isShown ? [] : chosen ? [chosen] : (tests?.coverage ?? [])).flatMap(({ visits }) =>
        Object.entries(visits).map(markOf),
      ),
    [tests, chosen, isShown],
  );
  useMarks(editing.modeler, marks);
  const failedCount = tests?.scenarios.filter(({ details }) => details).length ?? 0;
  useEffect(() => onBadge(failedCount ? { text: `${failedCount} failed`, isBad: true } : null), [failedCount]);

  if (!editing.folder)
    return (
      <p class="quiet">
        To see your scenarios and their coverage here, run <code>skep dev</code> in the folder of your models, and open
        the file from that folder.
      </p>
    );
  return (
    <div class="run" aria-busy={isStale}>
      <div class="actions run-bar">
        <strong role="status">{tests?.scenarios.length ? tests.summary : ''}</strong>
        <Button busy={isStale} onClick={() => setRound(round + 1)}>
          Run again
        </Button>
      </div>
      {problem && (
        <p class="problem user-text" role="alert">
          {problem}
        </p>
      )}
      {!tests && !problem && <Loading />}
      {tests?.scenarios.length === 0 && (
        <Empty title="No scenarios yet">Step through the process in Run, and click Save as test.</Empty>
      )}
      {tests && tests.scenarios.length > 0 && (
        <div class="run-columns run-tests">
          <Section title="Scenarios">
            <ul class="run-rows">
              {tests.scenarios
                .toSorted((a, b) => Number(!a.details) - Number(!b.details))
                .map((one) => (
                  <Row
                    key={keyOf(one)}
                    scenario={one}
                    isChosen={one === chosen}
                    onClick={() => setChosenKey(one === chosen ? '' : keyOf(one))}
                  />
                ))}
            </ul>
          </Section>
          <Section title="Coverage">
            {tests.coverage.map(({ processId, summary }) => (
              <p key={processId} class="user-text">
                <strong>{processId}</strong>: {summary}
              </p>
            ))}
            <p class="hint">
              {chosen && editing.kind === 'bpmn'
                ? 'The diagram shows the path of the selected scenario.'
                : editing.kind !== 'bpmn'
                  ? 'Open a process to see its coverage.'
                  : tests.coverage.length
                    ? 'Green is covered, red and dashed is not. Select a scenario to see its path.'
                    : 'No scenario reaches a process of this file.'}
            </p>
            {tests.warnings.map((warning) => (
              <p key={warning} class="hint user-text">
                Warning: {warning}
              </p>
            ))}
          </Section>
        </div>
      )}
    </div>
  );
}

function Row({ scenario, isChosen, onClick }: { scenario: Scenario; isChosen: boolean; onClick: () => void }) {
  const { fileName, name, details } = scenario;
  return (
    <li class="run-scenario">
      <State state={details ? 'FAILED' : 'PASSED'} />
      {name === null ? (
        <span>The file cannot run</span>
      ) : (
        <Button kind="plain" pressed={isChosen} onClick={onClick}>
          {name}
        </Button>
      )}
      <span class="quiet">{fileName}</span>
      {details && <pre class="mono user-text">{details}</pre>}
    </li>
  );
}
