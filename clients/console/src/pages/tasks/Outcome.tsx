// What a task that has ended shows, and variables that are only looked at.
import { Documents } from '../../form/Documents';
import { documentsIn } from '../../form/files';
import { FormView } from '../../form/FormView';
import type { Variables } from '../../form/values';
import { withoutOverrides } from '../../i18n/direction';
import { t } from '../../i18n/strings';
import type { Contents } from './contents';

const MOST_CHARACTERS = 2000;

export function Outcome({ contents }: { contents: Contents }) {
  const { schema, variables, masks, entered, isCompleted } = contents;
  return (
    <div class="task-work">
      {isCompleted && !entered && <p class="task-locked">{t.task.enteredUnknown}</p>}
      {schema && entered && (
        <FormView schema={schema} variables={{ ...variables, ...entered }} masks={masks} readOnly />
      )}
      {!schema && entered && <Attachments variables={entered} />}
      {entered && <VariableList title={t.task.entered} variables={entered} isOpen={!schema} />}
      <VariableList
        title={isCompleted ? t.task.variablesAtCompletion : t.task.currentVariables}
        variables={variables}
        isOpen={!entered}
      />
    </div>
  );
}

export function Attachments({ variables }: { variables: Variables }) {
  const documents = Object.values(variables).flatMap(documentsIn);
  return documents.length ? <Documents documents={documents} /> : null;
}

export function VariableList({ title, variables, isOpen }: { title: string; variables: Variables; isOpen: boolean }) {
  const all = Object.entries(variables).map(
    ([name, value]) => [name, withoutOverrides(JSON.stringify(value))] as const,
  );
  return (
    <details class="task-variables" open={isOpen}>
      <summary>
        {title} ({all.length})
      </summary>
      <dl class="facts lines">
        {all.map(([name, json]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd class="mono user-text">
              {json.slice(0, MOST_CHARACTERS)}
              {json.length > MOST_CHARACTERS && '…'}
            </dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
