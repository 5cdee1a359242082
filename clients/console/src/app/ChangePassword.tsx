// The dialog in which a stored user changes their own password.
import { call, Problem } from '../api/client';
import { t } from '../i18n/strings';
import { Dialog } from '../ui/Dialog';
import { Field } from '../ui/Field';
import { signInWithPassword } from './session';
import { user } from './user';

async function change(form: HTMLFormElement) {
  const typed = (name: string) => String(new FormData(form).get(name));
  const [username, newPassword] = [user().name ?? '', typed('new')];
  if (newPassword !== typed('repeated')) throw new Error(t.password.differs);
  try {
    await call('PUT', 'authentication/me/password', { body: { currentPassword: typed('current'), newPassword } });
  } catch (error) {
    throw error instanceof Problem && error.status === 403 ? new Error(t.password.wrong) : error;
  }
  // The change has ended all sessions of the user, also this one.
  await signInWithPassword(username, newPassword);
}

const NEW = {
  type: 'password',
  autocomplete: 'new-password',
  pattern: '.*\\S.*',
  minLength: 8,
  required: true,
} as const;

export const ChangePassword = () => (
  <Dialog title={t.password.change} confirm={t.password.change} done={t.password.changed} onConfirm={change}>
    {/* A password manager needs the name to update its entry. */}
    <input autocomplete="username" value={user().name ?? ''} hidden readOnly />
    <Field label={t.password.current}>
      <input name="current" type="password" autocomplete="current-password" required />
    </Field>
    <Field label={t.password.new} hint={t.password.hint}>
      <input name="new" {...NEW} />
    </Field>
    <Field label={t.password.repeated}>
      <input name="repeated" {...NEW} />
    </Field>
  </Dialog>
);
