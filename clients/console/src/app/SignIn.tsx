// The sign-in page, shown when the server requires authentication, with the methods that the server offers.
import './sign-in.css';
import { useEffect, useState } from 'preact/hooks';
import { explain } from '../api/client';
import { type Ways, ways } from '../api/signIn';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Field } from '../ui/Field';
import { PageHead } from '../ui/Page';
import { signInAt, signInWithPassword, signInWithToken } from './session';

const RETRY_MS = 2000;

function useWays() {
  const [state, setState] = useState<{ offered?: Ways; failure?: string }>({});
  useEffect(() => {
    if (state.offered) return;
    const ask = () =>
      ways().then(
        (offered) => setState({ offered }),
        (error: unknown) => setState({ failure: explain(error) }),
      );
    const timer = window.setTimeout(ask, state.failure ? RETRY_MS : 0);
    return () => clearTimeout(timer);
  }, [state]);
  return state;
}

export function SignIn({ problem }: { problem?: string }) {
  const { offered, failure } = useWays();
  const [busy, setBusy] = useState(false);
  const [wantsToken, setWantsToken] = useState(false);
  if (!offered && !failure) return null;
  const providers = offered?.providers.filter((one) => one.browsers) ?? [];
  const hasOthers = providers.length > 0 || offered?.passwords;
  const isToken = offered?.tokens && (wantsToken || !hasOthers);
  const hasForm = isToken || offered?.passwords;
  const message = failure ?? problem;

  async function run(action: () => Promise<unknown>) {
    setBusy(true);
    await action();
    setBusy(false);
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    const data = new FormData(event.target as HTMLFormElement);
    const typed = (name: string) => String(data.get(name));
    return run(() =>
      isToken ? signInWithToken(typed('token').trim()) : signInWithPassword(typed('user').trim(), typed('password')),
    );
  }

  return (
    <form class="sign-in card" onSubmit={submit}>
      <PageHead title={t.signIn.title} />
      {message && !busy && (
        <p class="problem user-text" role="alert">
          {message}
        </p>
      )}
      {providers.map(({ id, name }) => (
        <Button key={id} kind={hasForm ? undefined : 'primary'} busy={busy} onClick={() => run(() => signInAt(id))}>
          {t.signIn.continueWith(name)}
        </Button>
      ))}
      {providers.length > 0 && hasForm && <p class="sign-in-or">{t.signIn.or}</p>}
      {isToken ? <TokenField /> : hasForm && <PasswordFields />}
      {hasForm && (
        <Button type="submit" kind="primary" busy={busy}>
          {t.signIn.title}
        </Button>
      )}
      {offered?.tokens && hasOthers && (
        <Button kind="plain" onClick={() => setWantsToken(!wantsToken)}>
          {!wantsToken ? t.signIn.useToken : offered.passwords ? t.signIn.usePassword : t.common.cancel}
        </Button>
      )}
    </form>
  );
}

const TokenField = () => (
  <Field label={t.signIn.token} hint={t.signIn.tokenHint}>
    <input name="token" type="password" autocomplete="off" required />
  </Field>
);

const PasswordFields = () => (
  <>
    <Field label={t.signIn.username}>
      <input name="user" autocomplete="username" autocapitalize="none" required />
    </Field>
    <Field label={t.signIn.password}>
      <input name="password" type="password" autocomplete="current-password" required />
    </Field>
  </>
);
