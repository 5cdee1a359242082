// Number and date fields. Those of form-js drop keystrokes, take each comma for a point and roll impossible dates over.
//
// As in fields.tsx, these components belong to the copy of Preact in form-js.
/** @jsxImportSource form-js-preact */
import * as library from '@bpmn-io/form-js-viewer';
import type { ComponentChildren, FunctionComponent } from 'form-js-preact';
import { useLayoutEffect, useRef, useState } from 'form-js-preact/hooks';
import { notation, readTime } from '../i18n/notation';
import { t } from '../i18n/strings';
import { drawCalendar, focusDay } from './calendar';
import { faultOf, isUnread, stepped, type Texts, textsOf, timeText, unsuitable, valueOf } from './entries';
import type { Component } from './schema';
import { isLongInteger } from './values';

interface FieldProps {
  field: Component;
  domId: string;
  value: unknown;
  errors?: string[];
  readonly?: boolean;
  disabled?: boolean;
  onChange(update: { value: unknown }): void;
  onBlur(): void;
}

interface Validator {
  validateFieldInstance(instance: { id: string }, value: unknown): string[];
}

const { Label, Description, Errors } = library as unknown as {
  Label: FunctionComponent<{ htmlFor: string; label?: string; required?: boolean; collapseOnEmpty?: boolean }>;
  Description: FunctionComponent<{ id: string; description?: string }>;
  Errors: FunctionComponent<{ id: string; errors: string[] }>;
};

const ICONS = {
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  calendar: 'M2 3.5h12v11H2zM2 7h12M5 1.5v4M11 1.5v4',
  clock: 'M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1zM8 4v4l3 2',
};

const Icon = ({ name }: { name: keyof typeof ICONS }) => (
  <svg width="16" height="16" viewBox="0 0 16 16" fill="none" stroke="currentColor" aria-hidden="true">
    <path d={ICONS[name]} />
  </svg>
);

/** Each keystroke changes the value, so none is pending at a submission. The text is rewritten only when it is left. */
function useEntry(props: FieldProps) {
  const { field, domId, value, readonly, disabled } = props;
  const [typed, setTyped] = useState<{ texts: Texts; value: unknown } | null>(null);
  const isTyping = typed !== null && typed.value === value;
  const texts = isTyping ? typed.texts : textsOf(field, value);
  const fault = faultOf(field, value);
  const errors = fault ? (isTyping ? [] : [fault]) : (props.errors ?? []);
  const isLocked = !!(readonly || disabled);

  function enter(at: 0 | 1, text: string, isFinished = true) {
    if (isLocked) return;
    const next = texts.with(at, text) as Texts;
    const entered = { texts: next, value: valueOf(field, next) };
    setTyped(isFinished ? null : entered);
    props.onChange({ value: entered.value });
  }

  const input = (at: 0 | 1) => ({
    type: 'text' as const,
    class: 'fjs-input',
    autocomplete: 'off',
    value: texts[at],
    disabled,
    readOnly: readonly,
    'aria-required': field.validate?.required,
    'aria-invalid': errors.length > 0,
    'aria-describedby': `${domId}-description ${domId}-error-message`,
    onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) => enter(at, currentTarget.value, false),
  });

  /** Moving from the date to the time does not finish the entry. */
  function leave({ currentTarget, relatedTarget }: FocusEvent) {
    if ((currentTarget as Element).contains(relatedTarget as Node | null)) return;
    setTyped(null);
    props.onBlur();
  }

  const state = `${disabled ? 'fjs-disabled' : ''} ${readonly ? 'fjs-readonly' : ''}`;
  return { props, texts, errors, isLocked, state, enter, input, leave };
}

type Entry = ReturnType<typeof useEntry>;

/** A `ref` that listens to `focusout`, which preact/compat and Preact name differently. */
function useFocusOut(listener: (event: FocusEvent) => void) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const target = element.current!;
    target.addEventListener('focusout', listener);
    return () => target.removeEventListener('focusout', listener);
  });
  return element;
}

function Frame({ entry, children }: { entry: Entry; children: ComponentChildren }) {
  const { errors, state, props } = entry;
  const classes = `fjs-form-field fjs-form-field-${props.field.type} ${state} ${errors.length ? 'fjs-has-errors' : ''}`;
  return (
    <div class={classes} ref={useFocusOut(entry.leave)}>
      {children}
      <Description id={`${props.domId}-description`} description={props.field.description} />
      <Errors id={`${props.domId}-error-message`} errors={errors} />
    </div>
  );
}

const Adornment = ({ isBefore, children }: { isBefore?: boolean; children: ComponentChildren }) => (
  <span
    class={`fjs-input-adornment ${isBefore ? 'border-right border-radius-left' : 'border-left border-radius-right'}`}
  >
    {typeof children === 'string' ? <span class="fjs-input-adornment-text">{children}</span> : children}
  </span>
);

const useLine = (template = '') => String(library.useSingleLineTemplateEvaluation(template, { debug: true }) ?? '');

/** The number pad of an iPhone has no minus sign, so a field with a negative minimum keeps the full keyboard. */
const keyboardOf = ({ validate, decimalDigits }: Component) =>
  Number(validate?.min) < 0 ? 'text' : decimalDigits === 0 ? 'numeric' : 'decimal';

function NumberField(props: FieldProps) {
  const { field, domId } = props;
  const entry = useEntry(props);
  const [prefix, suffix] = [useLine(field.appearance?.prefixAdorner), useLine(field.appearance?.suffixAdorner)];
  const step = (direction: 1 | -1) => entry.enter(0, stepped(field, entry.texts, direction)[0]);
  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    step(event.key === 'ArrowUp' ? 1 : -1);
  }
  const arrow = (name: 'up' | 'down', label: string, direction: 1 | -1) => (
    <button
      type="button"
      class={`fjs-number-arrow-${name}`}
      aria-label={label}
      tabIndex={-1}
      onClick={() => step(direction)}
    >
      <Icon name={name} />
    </button>
  );
  return (
    <Frame entry={entry}>
      <Label htmlFor={domId} label={field.label} required={field.validate?.required} />
      <div class={`fjs-input-group ${entry.state}`}>
        {prefix && <Adornment isBefore>{prefix}</Adornment>}
        <div class={`fjs-vertical-group ${entry.state}`}>
          <input {...entry.input(0)} id={domId} inputMode={keyboardOf(field)} onKeyDown={onKeyDown} />
          <div class={`fjs-number-arrow-container ${entry.state}`}>
            {arrow('up', t.formJs.Increment, 1)}
            <div class="fjs-number-arrow-separator" />
            {arrow('down', t.formJs.Decrement, -1)}
          </div>
        </div>
        {suffix && <Adornment>{suffix}</Adornment>}
      </div>
    </Frame>
  );
}

/** The calendar or the list of times below an input. A click opens it. Typing, Escape and leaving close it. */
function usePopup({ isLocked }: Entry) {
  const [isOpen, setOpen] = useState(false);
  // A calendar loses the focus for a moment when it turns to another month.
  const around = useFocusOut(({ currentTarget }) =>
    setTimeout(() => (currentTarget as Element).contains(document.activeElement) || setOpen(false)),
  );
  function close() {
    setOpen(false);
    around.current?.querySelector('input')?.focus();
  }
  const group = {
    ref: around,
    onKeyDown: ({ key }: KeyboardEvent) => key === 'Escape' && close(),
    onInput: ({ target }: Event) => (target as Element).matches('.fjs-input') && setOpen(false),
  };
  return { isOpen, open: () => setOpen(!isLocked), close, group };
}

function Part(props: {
  entry: Entry;
  id: string;
  label?: string;
  icon: 'calendar' | 'clock';
  children: ComponentChildren;
}) {
  const { entry, id, label, icon, children } = props;
  const { validate, dateLabel, timeLabel } = entry.props.field;
  return (
    <div class="fjs-datetime-subsection">
      <Label htmlFor={id} label={label} required={validate?.required} collapseOnEmpty={!dateLabel && !timeLabel} />
      <div class={`fjs-input-group ${entry.state}`}>
        <Adornment isBefore>
          <Icon name={icon} />
        </Adornment>
        {children}
      </div>
    </div>
  );
}

function DatePart({ entry }: { entry: Entry }) {
  const { field, domId } = entry.props;
  const popup = usePopup(entry);
  const calendar = useRef<HTMLDivElement>(null);
  const pick = useRef((_day: string) => {});
  pick.current = (day) => {
    entry.enter(0, notation.writeDay(day));
    popup.close();
  };
  useLayoutEffect(() => {
    if (!calendar.current) return undefined;
    const day = notation.readDay(entry.texts[0]);
    return drawCalendar(calendar.current, day, !field.disallowPassedDates, (picked) => pick.current(picked));
  }, [popup.isOpen]);
  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== 'ArrowDown') return;
    event.preventDefault();
    popup.open();
    setTimeout(() => calendar.current && focusDay(calendar.current));
  }
  const [id, placeholder] = [`${domId}-date`, notation.writeDay(t.form.datePattern)];
  return (
    <Part entry={entry} id={id} label={field.dateLabel} icon="calendar">
      <div class="fjs-datepicker form-picker" {...popup.group}>
        <input {...entry.input(0)} id={id} placeholder={placeholder} onClick={popup.open} onKeyDown={onKeyDown} />
        {popup.isOpen && <div class="form-calendar" ref={calendar} />}
      </div>
    </Part>
  );
}

function TimePart({ entry }: { entry: Entry }) {
  const { field, domId } = entry.props;
  const popup = usePopup(entry);
  const list = useRef<HTMLDivElement>(null);
  const interval = field.timeInterval && field.timeInterval > 1 ? field.timeInterval : 15;
  const times = Array.from({ length: Math.ceil(1440 / interval) }, (_, at) => timeText(field, at * interval));
  const current = Math.floor((readTime(entry.texts[1], false) ?? 720) / interval);
  useLayoutEffect(() => {
    const item = list.current?.children[current] as HTMLElement | undefined;
    if (item) list.current!.scrollTop = item.offsetTop - item.offsetHeight;
  }, [popup.isOpen, current]);
  function onKeyDown(event: KeyboardEvent) {
    const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!direction && !(event.key === 'Enter' && popup.isOpen)) return;
    event.preventDefault();
    if (!direction) popup.close();
    else if (!popup.isOpen) popup.open();
    else entry.enter(1, times[current + (entry.texts[1] ? direction : 0)] ?? times[current]!);
  }
  function pick(time: string) {
    entry.enter(1, time);
    popup.close();
  }
  const [id, placeholder] = [
    `${domId}-time`,
    timeText(field, 0)
      .replace(/\d+:\d+/, 'hh:mm')
      .replace('AM', 'AM/PM'),
  ];
  return (
    <Part entry={entry} id={id} label={field.timeLabel} icon="clock">
      <div class="fjs-timepicker fjs-timepicker-anchor form-picker" {...popup.group}>
        <input {...entry.input(1)} id={id} placeholder={placeholder} onClick={popup.open} onKeyDown={onKeyDown} />
        {popup.isOpen && (
          <div class="fjs-dropdownlist" tabIndex={-1} ref={list} onMouseDown={(event) => event.preventDefault()}>
            {times.map((time, at) => (
              <div
                key={time}
                class={`fjs-dropdownlist-item ${at === current ? 'focused' : ''}`}
                onClick={() => pick(time)}
              >
                {time}
              </div>
            ))}
          </div>
        )}
      </div>
    </Part>
  );
}

function DateTimeField(props: FieldProps) {
  const { subtype = 'date' } = props.field;
  const entry = useEntry(props);
  return (
    <Frame entry={entry}>
      <div class="fjs-vertical-group">
        {subtype !== 'time' && <DatePart entry={entry} />}
        {subtype === 'datetime' && <div class="fjs-datetime-separator" />}
        {subtype !== 'date' && <TimePart entry={entry} />}
      </div>
    </Frame>
  );
}

function init(fields: library.FormFields, registry: { get(id: string): Component | undefined }, validator: Validator) {
  for (const [type, Field] of Object.entries({ number: NumberField, datetime: DateTimeField })) {
    const { config } = fields.get(type);
    // form-js would empty an unread text, and round a long whole number.
    const sanitizeValue = (given: { value: unknown; formField: Component }) =>
      isUnread(given.value) || (type === 'number' && isLongInteger(given.value))
        ? given.value
        : (config.sanitizeValue(given) ?? unsuitable(given.formField, given.value));
    fields.register(type, Object.assign(Field, { config: { ...config, sanitizeValue } }));
  }
  const validate = validator.validateFieldInstance.bind(validator);
  validator.validateFieldInstance = (instance, value) => {
    const field = registry.get(instance.id);
    const fault = field && faultOf(field, value);
    return fault ? [fault] : validate(instance, value);
  };
}

/** A module for form-js. */
export const entryFields = { __init__: [['formFields', 'formFieldRegistry', 'validator', init]] };
