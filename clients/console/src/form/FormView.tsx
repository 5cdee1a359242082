import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { explain } from '../api/client';
import type { Masks } from '../api/types';
import { NO_MASKS } from '../app/masks';
import { t } from '../i18n/strings';
import { Loading } from '../ui/Empty';
import type { Filling, Store, Submission } from './filling';
import type { Variables } from './values';

export interface FormHandle {
  /**
   * Uploads the files that were picked, and gives what to send. Null if a field is invalid, which then has the focus.
   * Throws if an upload fails, or the form could not be drawn.
   *
   * @param tenantId the only tenant that gets the files. Not needed in a task
   */
  submit(tenantId?: string): Promise<Submission | null>;
}

export interface FormViewProps {
  /** The text of a `.form` file. */
  schema: string;
  /**
   * From `parse` of json.ts, so that long numbers keep their digits. Read once, like `draft`: a new `key` resets the
   * form.
   */
  variables?: Variables;
  /** Which of the variables are masked. Read with them. */
  masks?: Masks;
  /** Values that the user has entered in place of the variables'. Read with them. */
  entered?: Variables;
  /** What `onChange` has given earlier. */
  draft?: Variables | null;
  /** When it changes, the form is reset to the current variables and draft. */
  readOnly?: boolean;
  /** The user has changed something. The draft is plain JSON, without the files that were picked. */
  onChange?: (draft: Variables) => void;
  /** The form's own submit button was pressed. */
  onSubmit?: () => void;
  /** Takes the picked files in place of an upload. */
  store?: Store;
  /** Whether the first field gets the focus, if it takes plain text or a number. Other fields would open a list. */
  takesFocus?: boolean;
  handle?: { current: FormHandle | null };
}

/** A form, as the Modeler shows it. */
export function FormView(props: FormViewProps) {
  const { schema, readOnly = false, handle } = props;
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  const filling = useRef<Promise<Filling> | null>(null);
  const [outcome, setOutcome] = useState<{ problem?: string } | null>(null);
  latest.current = props;
  if (handle)
    handle.current = { submit: async (tenantId) => (await filling.current)?.submit(tenantId, props.store) ?? null };

  useLayoutEffect(() => {
    const end = new AbortController();
    const element = container.current!;
    const options = {
      schema,
      readOnly,
      variables: latest.current.variables ?? {},
      masks: latest.current.masks ?? NO_MASKS,
      entered: latest.current.entered ?? {},
      draft: latest.current.draft ?? {},
      onChange: (draft: Variables) => latest.current.onChange?.(draft),
      onSubmit: () => latest.current.onSubmit?.(),
    };
    filling.current = import('./filling').then(({ Filling }) => Filling.open(element, options, end.signal));
    filling.current.then(
      () => {
        setOutcome({});
        const first = latest.current.takesFocus ? element.querySelector<HTMLElement>('input, textarea, select') : null;
        if (first?.closest('.fjs-form-field-textfield, .fjs-form-field-textarea, .fjs-form-field-number'))
          first.focus();
      },
      (error) => end.signal.aborted || setOutcome({ problem: explain(error) }),
    );
    return () => end.abort();
  }, [schema, readOnly, t]);

  return (
    <div class="form-view">
      {!outcome && <Loading />}
      {outcome?.problem && (
        <p class="problem user-text" role="alert">
          {t.form.broken} {outcome.problem}
        </p>
      )}
      <div ref={container} />
    </div>
  );
}
