// The parts of a page. The application shell stacks a page's children with the standard gap, so they need no margins.
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

export interface PageHeadProps {
  title: ComponentChildren;
  /** The size of the page's list, shown after the title. */
  total?: ComponentChildren;
  /** Links to the parent pages, shown above the title. */
  crumbs?: ComponentChildren;
  actions?: ComponentChildren;
  /** Shown below the title. */
  children?: ComponentChildren;
  class?: string;
}

/** The first child of every page. */
export const PageHead = ({ title, total, crumbs, actions, children, class: more = '' }: PageHeadProps) => (
  <div class={`head ${more}`}>
    <div>
      {crumbs && <p class="crumbs">{crumbs}</p>}
      <h1>
        {title}
        {(total || total === 0) && <span class="total">{total}</span>}
      </h1>
      {children}
    </div>
    {actions && <div class="actions">{actions}</div>}
  </div>
);

export interface SectionProps {
  title: ComponentChildren;
  /** Buttons or a summary, at the end of the heading's row. */
  actions?: ComponentChildren;
  /** Draws a border and a background. A table has its own. */
  card?: boolean;
  children?: ComponentChildren;
}

/** A region of a page, named by its heading. It stacks its children with the standard gap. */
export function Section({ title, actions, card, children }: SectionProps) {
  const id = useId();
  return (
    <section class={card ? 'section card' : 'section'} aria-labelledby={id}>
      <div class="card-head">
        <h2 id={id}>{title}</h2>
        {actions}
      </div>
      {children}
    </section>
  );
}

/** A row of buttons that wraps on narrow screens. */
export const Actions = ({ children }: { children: ComponentChildren }) => <div class="actions">{children}</div>;
