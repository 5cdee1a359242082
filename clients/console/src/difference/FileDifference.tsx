// The difference between two versions of a file: as a list, and for a process also on both diagrams.
import { useState } from 'preact/hooks';
import { Diagram, type Role } from '../diagram/Diagram';
import { ChangeList, useChanges, type Versions } from './ChangeList';

export interface FileDifferenceProps extends Versions {
  /** Of the earlier and the later version. */
  titles: [string, string];
  /** The processes to draw, if the files have several. */
  processIds?: [string, string];
  /** Leaves out the diagrams. */
  isBrief?: boolean;
  /** Names the versions in the summary. */
  isNamed?: boolean;
}

export default function FileDifference(props: FileDifferenceProps) {
  const { kind, before, after, titles, processIds, isBrief, isNamed } = props;
  const { changes, summary } = useChanges(props);
  const [selected, select] = useState('');
  const isDrawn = kind === 'bpmn' && changes.length > 0 && !isBrief;
  const diagram = (side: 0 | 1, xml: string, absent: Role) => (
    <div role="group" aria-label={side ? 'After' : 'Before'}>
      <p class="quiet user-text">{titles[side]}</p>
      <Diagram
        xml={xml}
        processId={processIds?.[side]}
        label={titles[side]}
        roles={new Map(changes.filter((one) => one.kind !== absent).map((one) => [one.id, one.kind]))}
        selected={selected}
      />
    </div>
  );
  return (
    <div class="difference">
      <p class="user-text">
        {isNamed && <span class="quiet">{titles.join(' → ')}. </span>}
        {summary}
      </p>
      {isDrawn && (
        <div class="difference-diagrams">
          {diagram(0, before, 'added')}
          {diagram(1, after, 'removed')}
        </div>
      )}
      <ChangeList changes={changes} onSelect={isDrawn ? select : undefined} />
    </div>
  );
}
