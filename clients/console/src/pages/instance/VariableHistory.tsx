// The values that a variable had before, with the time and the element that has changed it.
import { explain, search } from '../../api/client';
import type { Variable, VariableValue } from '../../api/types';
import { useLive } from '../../app/live';
import { type Model, nameIn } from '../../diagram/model';
import { Dialog } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';

const MOST = 100;

export function VariableHistory({ variable, model }: { variable: Variable; model: Model | null }) {
  const filter = { variableKey: variable.variableKey };
  const sort = [{ field: 'replacedDate', order: 'DESC' as const }];
  const { data, error } = useLive(
    (signal) => search<VariableValue>('variable-values', { filter, sort, limit: MOST, signal }),
    [],
    { quiet: true, concerns: () => false, everyMs: 3_600_000 },
  );
  const former = data?.items ?? [];
  const isCut = (data?.page.totalItems ?? 0) > former.length;
  return (
    <Dialog wide title={`History of ${variable.name}`}>
      {!data && (error ? <p class="problem user-text">{explain(error)}</p> : <Loading />)}
      {data && !former.length && <Empty title="This variable has not changed" />}
      {former.length > 0 && (
        <Table label="Values" class="list variable-history">
          <thead>
            <tr>
              <th>Value</th>
              <th>Since</th>
              <th>Set by</th>
            </tr>
          </thead>
          <tbody>
            {[variable, ...former].slice(0, isCut ? MOST : undefined).map(({ value, isTruncated }, at) => {
              const cause = former[at];
              return (
                <tr key={at}>
                  <td class="mono">{isTruncated ? `${value}…` : value}</td>
                  <td>{cause ? <Time iso={cause.replacedDate} /> : 'the beginning'}</td>
                  <td>{cause && (cause.elementId ? nameIn(model, cause.elementId) : 'an API call')}</td>
                </tr>
              );
            })}
          </tbody>
        </Table>
      )}
      {isCut && <p class="quiet">Showing the last {MOST} values.</p>}
    </Dialog>
  );
}
