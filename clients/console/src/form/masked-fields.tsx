// Has form-js obey a `Masking`: it draws masked fields as hidden, and evaluates and validates nothing that is unknown.
//
// As in fields.tsx, these components belong to the copy of Preact in form-js.
/** @jsxImportSource form-js-preact */
import * as library from '@bpmn-io/form-js-viewer';
import type { FunctionComponent } from 'form-js-preact';
import { t } from '../i18n/strings';
import type { Masking } from './masking';
import type { Component } from './schema';
import type { Path } from './values';

interface FieldProps {
  field: Component;
  readonly?: boolean;
  disabled?: boolean;
  onChange(update: { value: unknown }): void;
}

type Field = FunctionComponent<FieldProps> & { config: { type: string; emptyValue?: unknown } };

/** What form-js evaluates in. It has an index for each dynamic list around the expression. */
type Context = { _i_?: unknown[] } | undefined;
type Evaluate = (source: string, context: Context, ...more: unknown[]) => unknown;

interface Validator {
  validateFieldInstance(instance: { id: string; valuePath: Path }, value: unknown): string[];
}

const CONTROLS = 'input:not([type=file], [type=hidden]), textarea, .fjs-select-display, button';

function useName({ label, dateLabel, timeLabel, alt, key, path }: Component) {
  const template = label || dateLabel || timeLabel || alt || '';
  return String(library.useSingleLineTemplateEvaluation(template, { debug: true }) || key || path || '');
}

const Hidden = ({ name, text }: { name: string; text: string }) => (
  <div class="fjs-form-field form-unknown">
    {name && <span class="fjs-form-field-label">{name}</span>}
    <p class="form-hidden">{text}</p>
  </div>
);

function maskable(Original: Field, masking: Masking): Field {
  function Masked(props: FieldProps) {
    const { field, readonly, disabled, onChange } = props;
    const name = useName(field);
    const [isOpen, lacksSource] = [masking.isOpen(field.id), masking.lacksSource(field.id)];
    // The rows of a masked list are unknown, so the user has to be able to add some.
    const canEnter = !readonly && !disabled && (!field.isRepeating || field.allowAddRemove);
    const action = isOpen ? t.form.keepHidden : t.form.replace;

    function toggle({ currentTarget }: Event) {
      const around = (currentTarget as HTMLElement).parentElement!;
      masking.setOpen(field.id, !isOpen);
      onChange({ value: field.isRepeating ? [] : (Original.config.emptyValue ?? null) });
      if (!isOpen) setTimeout(() => around.querySelector<HTMLElement>(CONTROLS)?.focus());
    }

    return (
      <div class={`form-masked ${isOpen ? 'is-open' : ''}`} role="group" aria-label={t.form.masked(name)}>
        {isOpen && !lacksSource ? <Original {...props} /> : <Hidden name={name} text={t.form.hidden} />}
        {isOpen && !lacksSource && field.type === 'expression' && <Hidden name={name} text={t.form.calculated} />}
        {masking.mayReplace && canEnter && (isOpen || !lacksSource) && (
          <button type="button" class="button plain" aria-label={`${action}: ${name}`} onClick={toggle}>
            {action}
          </button>
        )}
      </div>
    );
  }

  function Dependent({ field }: FieldProps) {
    const text =
      field.type === 'expression' ? t.form.notCalculated : field.key ? t.form.notChangeable : t.form.notShown;
    return <Hidden name={useName(field)} text={t.form.dependsOnHidden(text)} />;
  }

  function Maskable(props: FieldProps) {
    if (masking.isMasked(props.field.id)) return <Masked {...props} />;
    return masking.lacksSource(props.field.id) ? <Dependent {...props} /> : <Original {...props} />;
  }
  return Object.assign(Maskable, { config: Original.config });
}

/** A module for form-js, to be added after those that register fields. */
export function maskedFields(masking: Masking) {
  const placeOf = (context: Context) => ({ lists: context?._i_?.length ?? 0 });

  function init(
    fields: library.FormFields,
    language: Record<'evaluate' | 'evaluateUnaryTest', Evaluate>,
    templating: { evaluate: Evaluate },
    validator: Validator,
  ) {
    for (const { config } of library.formFields as unknown as Field[])
      fields.register(config.type, maskable(fields.get(config.type), masking));
    for (const method of ['evaluate', 'evaluateUnaryTest'] as const) {
      const evaluate = language[method].bind(language);
      language[method] = (expression, context) =>
        typeof expression === 'string' && masking.isUnknown(expression, placeOf(context))
          ? null
          : evaluate(expression, context);
    }
    const fill = templating.evaluate.bind(templating);
    templating.evaluate = (template, context, options) =>
      fill(masking.masked(template, placeOf(context)), context, options);
    const validate = validator.validateFieldInstance.bind(validator);
    validator.validateFieldInstance = (instance, value) =>
      masking.isWithheld(instance.id, instance.valuePath, value) ? [] : validate(instance, value);
  }
  return { __init__: [['formFields', 'expressionLanguage', 'templating', 'validator', init]] };
}
