// form-js empties a date or time that it does not take, and says nothing. This says it.
import { t } from '../i18n/strings';

const INPUTS = '.fjs-form-field-datetime input.fjs-input';

export class RefusedDates {
  readonly #typed = new Map<HTMLInputElement, string>();
  readonly #messages = new Map<HTMLInputElement, HTMLElement>();

  /** For an `input` event. */
  note({ target, isTrusted }: Event) {
    if (!(target instanceof HTMLInputElement) || !target.matches(INPUTS)) return;
    if (isTrusted) this.#typed.set(target, target.value.trim());
    if (target.value) this.forget(target);
  }

  /** Who has been in the field again and leaves it empty means it so. */
  forget(input: HTMLInputElement) {
    this.#messages.get(input)?.remove();
    this.#messages.delete(input);
  }

  /** For when form-js has read the fields that were left. */
  tell() {
    for (const [input, text] of this.#typed) {
      if (input === document.activeElement) continue;
      this.#typed.delete(input);
      if (!text || input.value) continue;
      const refusal = input.closest('.fjs-datepicker') ? t.form.invalidDate : t.form.invalidTime;
      const message = Object.assign(document.createElement('div'), {
        className: 'fjs-form-field-error form-refused',
        role: 'alert',
        textContent: refusal(input.placeholder, text),
      });
      this.forget(input);
      this.#messages.set(input, message);
      input.closest('.fjs-form-field')?.append(message);
    }
  }
}
