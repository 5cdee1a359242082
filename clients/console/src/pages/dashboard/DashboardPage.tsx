// The user's own and shared dashboards, each a list of charts that were pinned on Analysis.
import './dashboard.css';
import { explain } from '../../api/client';
import type { SavedView, SavedViewChart } from '../../api/types';
import { go, to, useAddress } from '../../app/address';
import { useCommand } from '../../app/command';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Empty, Loading } from '../../ui/Empty';
import { Actions, PageHead, Section } from '../../ui/Page';
import { DASHBOARD } from '../../views/api';
import { CopyView, EditView } from '../../views/dialogs';
import { ViewChoice } from '../../views/fields';
import { updateView, useViews } from '../../views/useViews';
import { ChartScope } from './ChartScope';
import { TitleField, titleIn } from './PinButton';
import { PinnedChart } from './PinnedChart';

const open = (view: SavedView) => go(to(DASHBOARD, { view: view.savedViewKey }));

export default function DashboardPage() {
  const key = useAddress().query.get('view');
  const { data: views, error } = useViews(DASHBOARD);
  const view = key ? views?.find((one) => one.savedViewKey === key) : views?.[0];
  return (
    <>
      <PageHead title="Dashboard" actions={views && views.length > 0 && <Controls views={views} view={view} />}>
        {view && view.visibility !== 'PRIVATE' && <p class="quiet user-text">{audienceOf(view)}</p>}
      </PageHead>
      {!!error && (
        <p class="problem user-text" role="alert">
          {explain(error)}
        </p>
      )}
      {!views && !error && <Loading />}
      {views && key && !view && (
        <Empty title="Dashboard not found">It was deleted, or it is not shared with you.</Empty>
      )}
      {views && (view || !key) && <Charts key={view?.savedViewKey} view={view} />}
    </>
  );
}

function audienceOf({ isOwn, owner, groupIds }: SavedView) {
  return `Shared${isOwn || !owner ? '' : ` by ${owner}`} with ${groupIds.join(', ') || 'everyone'}`;
}

function Controls({ views, view }: { views: SavedView[]; view: SavedView | undefined }) {
  const leave = () => go(to(DASHBOARD), true);
  function edit(edited: SavedView) {
    // A new name can make another dashboard the first.
    go(to(DASHBOARD, { view: edited.savedViewKey }), true);
    show(<EditView title="Edit dashboard" view={edited} onDeleted={leave} />);
  }
  return (
    <>
      <ViewChoice label="Dashboards" views={views} chosen={view} onChoose={open} />
      {view?.canChange && <Button onClick={() => edit(view)}>Edit dashboard</Button>}
      {view && <Button onClick={() => show(<CopyView view={view} onCopied={open} />)}>Save a copy</Button>}
      <a class="button" href={to('analysis')}>
        Add a chart
      </a>
    </>
  );
}

function Charts({ view }: { view: SavedView | undefined }) {
  const command = useCommand();
  if (!view?.charts.length)
    return (
      <Empty title="No charts are pinned" action={<a href={to('analysis')}>Choose a chart</a>}>
        On Analysis, set the filters and click Pin next to a chart.
      </Empty>
    );
  // A chart keeps its key when it moves, so that it is not loaded again.
  const contents = view.charts.map(({ type, query }) => `${type} ${query}`);
  const keyOf = (at: number) => `${contents.slice(0, at).filter((one) => one === contents[at]).length} ${contents[at]}`;
  return (
    <div class="dashboard">
      {view.charts.map((chart, at) => (
        <Section
          key={keyOf(at)}
          card
          title={chart.title}
          actions={view.canChange && <ChartActions view={view} chart={chart} at={at} command={command} />}
        >
          <a class="hint user-text" href={to('analysis', new URLSearchParams(chart.query))} title="Open in Analysis">
            <ChartScope query={new URLSearchParams(chart.query)} />
          </a>
          <PinnedChart chart={chart} />
        </Section>
      ))}
    </div>
  );
}

interface ChartActionsProps {
  view: SavedView;
  chart: SavedViewChart;
  at: number;
  command: ReturnType<typeof useCommand>;
}

function ChartActions({ view, chart, at, command: { run, busy } }: ChartActionsProps) {
  const { charts } = view;
  const save = (changed: SavedViewChart[]) => updateView(view, { charts: changed });
  const move = (step: number) => (event: MouseEvent) => {
    const button = event.currentTarget as HTMLElement;
    return run('', async () => {
      await save(charts.with(at, charts[at + step]!).with(at + step, chart));
      // A moved element loses the focus.
      requestAnimationFrame(() => button.focus());
    });
  };
  const rename = (form: HTMLFormElement) => save(charts.with(at, { ...chart, title: titleIn(form) }));
  const askToRename = () =>
    show(
      <Dialog title="Rename chart" confirm="Save" onConfirm={rename}>
        <TitleField title={chart.title} />
      </Dialog>,
    );
  const askToRemove = () =>
    show(
      <Dialog title="Remove chart" confirm="Remove chart" danger onConfirm={() => save(charts.toSpliced(at, 1))}>
        <p class="user-text">
          “{chart.title}” will be removed from “{view.name}”.
        </p>
      </Dialog>,
    );
  return (
    <Actions>
      <Button
        kind="plain"
        aria-label="Move earlier"
        title="Move earlier"
        busy={busy}
        disabled={at === 0 && 'This is the first chart.'}
        onClick={move(-1)}
      >
        ←
      </Button>
      <Button
        kind="plain"
        aria-label="Move later"
        title="Move later"
        busy={busy}
        disabled={at === charts.length - 1 && 'This is the last chart.'}
        onClick={move(1)}
      >
        →
      </Button>
      <Button kind="plain" busy={busy} onClick={askToRename}>
        Rename
      </Button>
      <Button kind="plain" busy={busy} onClick={askToRemove}>
        Remove
      </Button>
    </Actions>
  );
}
