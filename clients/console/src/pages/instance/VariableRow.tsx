// A variable on one line. Its actions appear on hover and focus, and after a tap on the line.
import './variables.css';
import type { ComponentChildren } from 'preact';

/** More never fits on a line. */
const MOST_CHARS = 300;

interface RowProps {
  name: string;
  value: string;
  /** Follows the value. */
  note?: ComponentChildren;
  isChanged?: boolean;
  /** The actions. */
  children: ComponentChildren;
}

export const VariableRow = ({ name, value, note, isChanged, children }: RowProps) => (
  <li class={isChanged ? 'changed' : undefined} tabIndex={-1}>
    <div class="variable-name" title={name}>
      {name}
    </div>
    <div class="variable-value mono">{value.slice(0, MOST_CHARS)}</div>
    {note && <div class="variable-note quiet">{note}</div>}
    <div class="variable-actions">{children}</div>
  </li>
);

/** The properties of an action that has only an icon. */
export const labeled = (label: string) => ({ 'aria-label': label, title: label });
