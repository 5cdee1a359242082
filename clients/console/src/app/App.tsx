// The frame around every page: where one can go, what has happened, what is wrong.
import { useErrorBoundary, useLayoutEffect } from 'preact/hooks';
import { explain, Problem } from '../api/client';
import { lookUp, t } from '../i18n/strings';
import { Dialogs, close } from '../ui/Dialog';
import { Empty } from '../ui/Empty';
import { clockOffset } from '../ui/format';
import { go, to, useAddress } from './address';
import { Bar } from './Bar';
import { Closed } from './Closed';
import { landing, requiredFor, worksOnTasks } from './entrance';
import { FollowRights } from './FollowRights';
import { GapNotice } from './GapNotice';
import { useLanguage } from './language';
import { followChanges, trouble } from './live';
import { usePage } from './loading';
import { isDrawerOpen, Navigation } from './Navigation';
import { READ_BATCH, READ_DECISION, READ_EVALUATION, READ_INSTANCE, READ_PROCESS } from './needs';
import { NewTasks, unseenTasks } from './NewTasks';
import { OverageNotice } from './OverageNotice';
import { zone } from './preferences';
import { type Route, ROUTES } from './routes';
import { session } from './session';
import { SignIn } from './SignIn';
import { useStore } from './store';
import { title } from './title';
import { currentUser, may } from './user';

/** The server sends change events to users who have one of these permissions. */
const WATCHED = [READ_INSTANCE, READ_PROCESS, READ_EVALUATION, READ_DECISION, READ_BATCH];

export function App() {
  const { path } = useAddress();
  const now = useStore(session);
  useStore(zone);
  useStore(clockOffset);
  const user = useStore(currentUser);
  const [name = '', id = ''] = path;
  const route = ROUTES.get(name);
  const page = usePage(route);
  const isIn = now.state === 'in';
  const start = isIn && !name ? landing() : undefined;
  const isTold = isIn && WATCHED.some((need) => may(need));
  const ownTitle = useStore(title);
  const unseen = useStore(unseenTasks).length;
  useLanguage(isIn ? name : undefined);

  useLayoutEffect(() => (isTold ? followChanges() : undefined), [isTold]);
  useLayoutEffect(() => void (start && go(to(start), true)), [start]);
  useLayoutEffect(() => {
    close();
    isDrawerOpen.set(false);
    window.scrollTo(0, 0);
  }, [name, id, isIn]);
  useLayoutEffect(() => {
    const place = ownTitle ?? (route ? lookUp(t.places, route.title) : t.shell.notFound);
    document.title = `${unseen ? `(${unseen}) ` : ''}${now.state === 'out' ? t.signIn.title : place} · Skep`;
  });

  return (
    <>
      <Bar isIn={isIn} />
      <div class="shell">
        {isIn && <Navigation place={route?.under ?? name} guide={route?.guide} />}
        <main id="content" tabIndex={-1}>
          {now.state === 'out' && <SignIn problem={now.problem} />}
          {now.state === 'unknown' && now.problem && (
            <div class="problem offline" role="alert">
              {now.problem}
            </div>
          )}
          {isIn && <Trouble failure={page.failure} />}
          {isIn && user.groupOverage && <OverageNotice />}
          {isIn && may(READ_INSTANCE) && <GapNotice />}
          {isIn && user.name !== null && <FollowRights />}
          {isIn && worksOnTasks() && <NewTasks />}
          {isIn && !start && <Page key={`${name}/${id}`} route={route} Content={page.Content} id={id} />}
        </main>
      </div>
      <Dialogs />
    </>
  );
}

function Trouble({ failure }: { failure: unknown }) {
  const error = useStore(trouble) ?? failure;
  if (!error) return null;
  return (
    <div class={`problem user-text ${error instanceof Problem && error.offline ? 'offline' : ''}`} role="alert">
      {explain(error)}
    </div>
  );
}

function Page({ route, Content, id }: { route?: Route; Content: ReturnType<typeof usePage>['Content']; id: string }) {
  const [error] = useErrorBoundary((error) => console.error(error));
  if (!route)
    return (
      <Empty title={t.shell.notFound}>
        <a href="#/">{t.shell.toOverview}</a>
      </Empty>
    );
  const required = requiredFor(route);
  if (required) return <Closed required={required} />;
  if (error)
    return (
      <div class="problem user-text" role="alert">
        {t.shell.failed} {explain(error)}
      </div>
    );
  return <div class="page">{Content && <Content id={id} />}</div>;
}
