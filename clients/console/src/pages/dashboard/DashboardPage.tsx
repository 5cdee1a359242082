// The charts that the user has pinned on Analysis.
import './dashboard.css';
import { to } from '../../app/address';
import { act } from '../../app/command';
import { Button } from '../../ui/Button';
import { Dialog, show } from '../../ui/Dialog';
import { Empty } from '../../ui/Empty';
import { Actions, PageHead, Section } from '../../ui/Page';
import { describe, TitleField, titleIn } from './PinButton';
import { PinnedChart } from './PinnedChart';
import { movePin, type Pin, removePin, renamePin, usePins } from './pins';

export default function DashboardPage() {
  const pins = usePins();
  return (
    <>
      <PageHead
        title="Dashboard"
        actions={
          pins.length > 0 && (
            <a class="button" href={to('analysis')}>
              Add a chart
            </a>
          )
        }
      />
      {pins.length ? (
        <div class="dashboard">
          {pins.map((pin, at) => (
            <Tile key={pin.id} pin={pin} isFirst={at === 0} isLast={at === pins.length - 1} />
          ))}
        </div>
      ) : (
        <Empty title="No charts are pinned" action={<a href={to('analysis')}>Choose a chart</a>}>
          On Analysis, set the filters and click Pin next to a chart.
        </Empty>
      )}
    </>
  );
}

const askToRename = ({ id, title }: Pin) =>
  show(
    <Dialog title="Rename chart" confirm="Save" onConfirm={(form) => renamePin(id, titleIn(form))}>
      <TitleField title={title} />
    </Dialog>,
  );

const askToRemove = ({ id, title }: Pin) =>
  show(
    <Dialog title="Remove chart" confirm="Remove chart" danger onConfirm={() => removePin(id)}>
      <p class="user-text">“{title}” will be removed from your dashboard.</p>
    </Dialog>,
  );

function Tile({ pin, isFirst, isLast }: { pin: Pin; isFirst: boolean; isLast: boolean }) {
  const query = new URLSearchParams(pin.query);
  const move = (step: number) => (event: MouseEvent) => {
    const button = event.currentTarget as HTMLElement;
    void act('', async () => movePin(pin.id, step));
    // A moved element loses the focus.
    requestAnimationFrame(() => button.focus());
  };
  const actions = (
    <Actions>
      <Button
        kind="plain"
        aria-label="Move earlier"
        title="Move earlier"
        disabled={isFirst && 'This is the first chart.'}
        onClick={move(-1)}
      >
        ←
      </Button>
      <Button
        kind="plain"
        aria-label="Move later"
        title="Move later"
        disabled={isLast && 'This is the last chart.'}
        onClick={move(1)}
      >
        →
      </Button>
      <Button kind="plain" onClick={() => askToRename(pin)}>
        Rename
      </Button>
      <Button kind="plain" onClick={() => askToRemove(pin)}>
        Remove
      </Button>
    </Actions>
  );
  return (
    <Section card title={pin.title} actions={actions}>
      <a class="hint user-text" href={to('analysis', query)} title="Open in Analysis">
        {describe(query)}
      </a>
      <PinnedChart pin={pin} />
    </Section>
  );
}
