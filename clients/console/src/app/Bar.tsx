// The bar at the top: the menu button, the search, and the user's choices.
import './bar.css';
import { LANGUAGE_NAMES, t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { Dialog, show } from '../ui/Dialog';
import { Field } from '../ui/Field';
import { Icon } from '../ui/Icon';
import { ChangePassword } from './ChangePassword';
import { ClockControl } from './ClockControl';
import { places, worksOnTasks } from './entrance';
import { askAndSignOut } from './leaving';
import { isDrawerOpen } from './Navigation';
import { READ_CLUSTER } from './needs';
import { AlertChoice } from './NewTasks';
import { chosenLanguage, csvFormat, theme, zone } from './preferences';
import { GlobalSearch } from './search/GlobalSearch';
import { type Store, useStore } from './store';
import { may, user } from './user';

/** A skep: the beehive of woven straw that gave the project its name. */
const Logo = () => (
  <svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
    <path
      class="straw"
      d="M16 4.500c3 0 5 1.300 6 3M10 7.500c-2.500 1.500-3.700 3-4.200 4.800h20.400C25.700 10.500 24.500 9 22 7.500M4.600 12.300c-1 2-1.300 3.700-1.400 5.400h25.600c-.1-1.700-.4-3.400-1.400-5.400M3 17.700c-.3 2-.2 3.600 0 5.300h26c.2-1.700.3-3.300 0-5.300M3.400 23c.2 1.700.7 3.500 1.600 5h22c.9-1.500 1.400-3.300 1.600-5M10 7.500c1-1.700 3-3 6-3"
    />
    <path class="door" d="M12.500 28v-3.200a3.500 3.500 0 0 1 7 0V28z" />
  </svg>
);

function skip(event: Event) {
  event.preventDefault();
  document.getElementById('content')?.focus();
}

export function Bar({ isIn }: { isIn: boolean }) {
  const isOpen = useStore(isDrawerOpen);
  const hasPages = isIn && places().length > 0;
  return (
    <header class="bar">
      <a class="skip" href="#content" onClick={skip}>
        {t.shell.skip}
      </a>
      {hasPages && (
        <Button
          kind="plain"
          class="bar-menu"
          aria-label={t.shell.menu}
          aria-expanded={isOpen}
          aria-controls="places"
          onClick={() => isDrawerOpen.set(!isOpen)}
        >
          <Icon name="menu" />
        </Button>
      )}
      <a class="brand" href="#/">
        <Logo />
        Skep
      </a>
      {hasPages && <GlobalSearch />}
      <div class="bar-end">
        {isIn && may(READ_CLUSTER) && <ClockControl />}
        {isIn && user().name && (
          <span class="bar-user wide-only" title={`${user().name}\n${t.shell.roles(user().roles.join(', '))}`}>
            {user().displayName}
          </span>
        )}
        <Button kind="plain" onClick={() => show(<Settings isIn={isIn} />)}>
          {t.settings.title}
        </Button>
        {isIn && user().name !== null && (
          <Button kind="plain" onClick={askAndSignOut}>
            {t.shell.signOut}
          </Button>
        )}
      </div>
    </header>
  );
}

function Settings({ isIn }: { isIn: boolean }) {
  useStore(chosenLanguage);
  return (
    <Dialog title={t.settings.title}>
      <Choice
        label={t.settings.theme}
        of={theme}
        names={{ 'light dark': t.settings.system, light: t.settings.light, dark: t.settings.dark }}
      />
      <Choice
        label={t.settings.zone}
        of={zone}
        names={{ local: t.settings.local(new Intl.DateTimeFormat().resolvedOptions().timeZone), utc: 'UTC' }}
      />
      <Choice
        label={t.settings.language}
        hint={t.settings.languageHint}
        of={chosenLanguage}
        names={{ browser: t.settings.browserLanguage, ...LANGUAGE_NAMES }}
      />
      {isIn && worksOnTasks() && <AlertChoice />}
      <Choice
        label={t.settings.csv}
        of={csvFormat}
        names={{ browser: t.settings.browserLanguage, standard: t.settings.csvStandard, german: t.settings.csvGerman }}
      />
      <p class="hint">{t.settings.saved}</p>
      {isIn && user().canChangePassword && (
        <div>
          <Button onClick={() => show(<ChangePassword />)}>{t.password.change}</Button>
        </div>
      )}
    </Dialog>
  );
}

interface ChoiceProps<T extends string> {
  label: string;
  hint?: string;
  of: Store<T>;
  names: Record<T, string>;
}

function Choice<T extends string>({ label, hint, of, names }: ChoiceProps<T>) {
  return (
    <Field label={label} hint={hint}>
      <select value={useStore(of)} onChange={(event) => of.set(event.currentTarget.value as T)}>
        {Object.entries<string>(names).map(([value, name]) => (
          <option key={value} value={value}>
            {name}
          </option>
        ))}
      </select>
    </Field>
  );
}
