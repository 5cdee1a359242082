import type { ComponentChildren } from 'preact';

export interface Tab {
  label: ComponentChildren;
  href: string;
  current: boolean;
}

/** Views of a page. They are links, since the address holds the view. `choices` looks like a switch, for filters. */
export const Tabs = ({ label, tabs, kind = 'tabs' }: { label: string; tabs: Tab[]; kind?: 'tabs' | 'choices' }) => (
  <nav class={kind} aria-label={label}>
    {tabs.map((tab, at) => (
      <a key={at} href={tab.href} class={tab.current ? 'on' : undefined} aria-current={tab.current || undefined}>
        {tab.label}
      </a>
    ))}
  </nav>
);
