// Our own components within a form, which form-js renders with another copy of Preact.
import { render } from 'preact';
import { Documents } from './Documents';
import type { DocumentReference } from './files';

/** A `ref` that draws documents into its element. */
export function drawDocuments(documents: DocumentReference[], maxHeight?: number) {
  let root: Element;
  return (element: HTMLElement | null) => {
    if (element) render(<Documents documents={documents} maxHeight={maxHeight} />, (root = element));
    else queueMicrotask(() => root.isConnected || render(null, root));
  };
}
