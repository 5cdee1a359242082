// What stands where there is nothing to show.
import type { ComponentChildren } from 'preact';
import { t } from '../i18n/strings';

/** Says why there is nothing, and with `action` what to do. */
export const Empty = ({
  title,
  children,
  action,
}: {
  title: string;
  children?: ComponentChildren;
  action?: ComponentChildren;
}) => (
  <div class="empty">
    <p class="empty-title">{title}</p>
    {children && <p>{children}</p>}
    {action}
  </div>
);

export const Loading = () => <p class="quiet">{t.common.loading}</p>;
