// Lists whose order and page stand in the address, as `sort` and `page`.
import type { ComponentChildren } from 'preact';
import type { FoundPage, SortOrder } from '../api/types';
import { type Address, changed, go, useAddress } from '../app/address';
import { t } from '../i18n/strings';
import { Button } from './Button';

/** Rows of a page. */
export const PAGE = 50;

/** The number of rows before the page that the address names. */
export const offset = ({ query }: Address) => (Math.max(1, Math.floor(Number(query.get('page'))) || 1) - 1) * PAGE;

/** The sort of a search. `standard` is a field, with `-` before it if the largest come first. */
export function sortOf({ query }: Address, standard: string): SortOrder[] {
  const text = query.get('sort') ?? standard;
  return [{ field: text.replace('-', ''), order: text.startsWith('-') ? 'DESC' : 'ASC' }];
}

/** A table that scrolls sideways where it is too wide, also by keyboard. */
export const Table = ({
  label,
  children,
  class: kind = 'list',
}: {
  label: string;
  children: ComponentChildren;
  class?: string;
}) => (
  <div class="scroll" role="group" aria-label={label} tabIndex={0}>
    <table class={kind}>{children}</table>
  </div>
);

/** A head that sorts the list. */
export function SortHead({
  field,
  standard,
  children,
  class: kind,
}: {
  field: string;
  standard: string;
  children: ComponentChildren;
  class?: string;
}) {
  const address = useAddress();
  const now = address.query.get('sort') ?? standard;
  const order = now === field ? 'ascending' : now === `-${field}` ? 'descending' : undefined;
  return (
    <th class={kind} aria-sort={order}>
      <a href={changed(address, { sort: order === 'descending' ? field : `-${field}`, page: null })}>
        {children}
        {order && <span aria-hidden="true">{order === 'ascending' ? ' ↑' : ' ↓'}</span>}
      </a>
    </th>
  );
}

export function Pager({ page }: { page: Pick<FoundPage, 'totalItems' | 'hasMoreTotalItems'> }) {
  const address = useAddress();
  const from = offset(address);
  if (page.totalItems <= PAGE && !from) return null;
  const last = page.hasMoreTotalItems ? from + PAGE : Math.min(from + PAGE, page.totalItems);
  const at = from / PAGE + 1;
  return (
    <nav class="pager" aria-label={t.common.pages}>
      <Button disabled={at === 1} onClick={() => go(changed(address, { page: at > 2 ? at - 1 : null }))}>
        {t.common.previous}
      </Button>
      <span>{t.common.range(Math.min(from + 1, last), last, page.totalItems, !!page.hasMoreTotalItems)}</span>
      <Button
        disabled={last >= page.totalItems && !page.hasMoreTotalItems}
        onClick={() => go(changed(address, { page: at + 1 }))}
      >
        {t.common.next}
      </Button>
    </nav>
  );
}
