// The question before typed text is thrown away.
import { t } from '../i18n/strings';
import { Dialog } from './Dialog';

export const DiscardQuestion = ({ onDiscard, onClose }: { onDiscard: () => void; onClose: () => void }) => (
  <Dialog
    title={t.common.discardQuestion}
    confirm={t.common.discard}
    decline={t.common.keep}
    danger
    onConfirm={onDiscard}
    onClose={onClose}
  >
    <p>{t.common.discardWarning}</p>
  </Dialog>
);
