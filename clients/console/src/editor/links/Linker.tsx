// Chooses, creates and opens what an element calls.
import './links.css';
import type { Element } from 'bpmn-js/lib/model/Types';
import { explain } from '../../api/client';
import { useCommand } from '../../app/command';
import { Button } from '../../ui/Button';
import { useDelayed } from '../useDelayed';
import { type Call, calledId, formsBefore, link } from './calls';
import type { Services } from './extensions';
import type { Links } from './links';

interface LinkerProps {
  services: Services;
  links: Links;
  element: Element;
  call: Call;
}

export function Linker({ services, links, element, call }: LinkerProps) {
  const { kind, noun } = call;
  const { run, busy } = useCommand();
  const deployed = useDelayed((signal) => links.deployed(kind, signal), [kind], 0);
  const local = links.local(kind);
  const targets = [...local, ...(deployed.data ?? []).filter(({ id }) => !local.some((one) => one.id === id))];
  const find = () => targets.find((one) => one.id === calledId(element, call));
  const id = calledId(element, call);
  const isExpression = id.startsWith('=');
  const isMissing = !!id && !isExpression && !find() && !!deployed.data;

  async function create() {
    await links.settle();
    const typed = calledId(element, call);
    const { name, $parent } = element.businessObject;
    const target = {
      id: typed && !typed.startsWith('=') && !find() ? typed : undefined,
      name: name?.replace(/\s+/g, ' ').trim() || `${$parent.name || $parent.id} ${noun}`,
      formIds: formsBefore(element),
    };
    await links.create(kind, target, (created) => link(services, element, call, created));
  }

  async function open() {
    await links.settle();
    const target = find();
    if (!target) throw new Error(`The ${noun} ${calledId(element, call)} was not found.`);
    await links.open(kind, target);
  }

  function whyNotOpen() {
    if (isExpression) return `An expression chooses the ${noun} when the instance runs.`;
    return !find() && `Choose or create a ${noun} first.`;
  }

  const places = [...new Set(targets.map(({ place }) => place))];
  return (
    <div class="linker" aria-busy={deployed.isStale}>
      <select
        aria-label={`Choose a ${noun}`}
        class="bio-properties-panel-input"
        value={find()?.id ?? ''}
        onChange={({ currentTarget }) => link(services, element, call, currentTarget.value)}
      >
        <option value="" disabled>
          Choose a {noun}
        </option>
        {places.map((place) => (
          <optgroup key={place} label={place}>
            {targets
              .filter((one) => one.place === place)
              .map((one) => (
                <option key={one.id} value={one.id}>
                  {one.id}
                </option>
              ))}
          </optgroup>
        ))}
      </select>
      <Button aria-label={`Open ${noun}`} disabled={whyNotOpen()} busy={busy} onClick={() => run('', open)}>
        Open
      </Button>
      <Button aria-label={`Create ${noun}`} busy={busy} onClick={() => run('', create)}>
        Create
      </Button>
      {isMissing && (
        <p class="quiet user-text">
          No {noun} with the ID {id} was found. Create uses this ID.
        </p>
      )}
      {!!deployed.error && <p class="quiet user-text">Deployed files are not listed. {explain(deployed.error)}</p>}
    </div>
  );
}
