import type { ComponentChildren } from 'preact';
import { parse } from '../app/address';
import { mayOpen } from '../app/entrance';

/** A link to a page, or only its text if that page is closed to the user. */
export const PageLink = ({ href, children }: { href: string; children: ComponentChildren }) =>
  mayOpen(parse(href).path[0] ?? '') ? <a href={href}>{children}</a> : <>{children}</>;
