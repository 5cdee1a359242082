import { Button } from '../../ui/Button';
import { count } from '../../ui/format';

/** The API gives no larger page. */
const MOST = 10_000;

export interface ShowMoreProps {
  limit: number;
  step: number;
  left: number;
  /** Whether there are more than the server counts. */
  isMore: boolean | undefined;
  onLimit: (limit: number) => void;
}

/** Below a list that has been read up to `limit`. */
export function ShowMore({ limit, step, left, isMore, onLimit }: ShowMoreProps) {
  if (limit >= MOST) return <p class="quiet">Use “Save as CSV” to get the remaining rows.</p>;
  return (
    <Button kind="plain" onClick={() => onLimit(Math.min(MOST, limit + step))}>
      Show more ({count(Math.max(0, left))}
      {isMore && '+'} left)
    </Button>
  );
}
