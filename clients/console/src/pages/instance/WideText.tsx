import { CopyButton } from '../../ui/Copy';
import { Dialog } from '../../ui/Dialog';

/** A stack trace or a large value, whole and with its lines as they are. `what` names it when it is copied. */
export const WideText = ({ title, text, what, note }: { title: string; text: string; what: string; note?: string }) => (
  <Dialog wide title={title}>
    {note && <p class="quiet user-text">{note}</p>}
    <pre class="value mono instance-wide" tabIndex={0}>
      {text}
    </pre>
    <div>
      <CopyButton text={text} what={what} />
    </div>
  </Dialog>
);
