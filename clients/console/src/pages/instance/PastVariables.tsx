// The variables at a step, each with the step that set it.
import { Button } from '../../ui/Button';
import { show } from '../../ui/Dialog';
import { count, pretty } from '../../ui/format';
import { Icon } from '../../ui/Icon';
import { describeStep, nameAt, type Past, type PastVariable, variablesAt } from './replay';
import { labeled, VariableRow } from './VariableRow';
import { WideText } from './WideText';

const MOST = 200;

/** `scopeKey` is that of the selected element, whose variables stay after it has ended. */
export function PastVariables({ past, scopeKey }: { past: Past; scopeKey: string | undefined }) {
  const { history, index } = past;
  const variables = variablesAt(past, scopeKey);
  const row = ({ variableKey, scopeKey, name, value, setAt, isInferred }: PastVariable) => {
    const cause = history.steps[setAt];
    const isLocal = scopeKey !== history.steps[0]?.elementInstanceKey;
    const change = `${isInferred ? 'Probably step' : 'Step'} ${setAt + 1}: ${cause ? describeStep(history, cause) : ''}`;
    const title = isLocal ? `${name} in ${nameAt(history, scopeKey)}` : name;
    // The server cuts off a long value, which is then no JSON.
    const view = () =>
      show(<WideText title={title} text={value.endsWith('…') ? value : pretty(value)} what={name} note={change} />);
    return (
      <VariableRow key={variableKey} name={title} value={value} note={change} isChanged={setAt === index}>
        <Button kind="plain" {...labeled(`View ${title}`)} onClick={view}>
          <Icon name="maximize" />
        </Button>
      </VariableRow>
    );
  };
  return (
    <section class="card instance-variables" aria-label="Variables at this step">
      <div class="card-head">
        <h2>
          Variables <span class="at-step">at step {count(index + 1)}</span>
        </h2>
      </div>
      {variables.length ? (
        <ul class="variable-list with-notes">{variables.slice(0, MOST).map(row)}</ul>
      ) : (
        <p class="quiet">No variables at this step</p>
      )}
      {variables.length > MOST && (
        <p class="quiet">
          Showing the first {MOST} of {count(variables.length)}.
        </p>
      )}
    </section>
  );
}
