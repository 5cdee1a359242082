import { createContext } from 'preact';
import { useContext, useLayoutEffect } from 'preact/hooks';

/** An editor stays mounted while another file is shown, to keep its undo history. Its elements are then outside the page. */
export const IsEditorShown = createContext(true);

/**
 * Applies a style sheet while the editor is shown, so that the styles of a library do not reach the viewers and the
 * other editors. Call it before the effect that creates the editor.
 *
 *     import sheet from './bpmn.css' with { type: 'css' };
 */
export function useSheet(sheet: CSSStyleSheet) {
  const isShown = useContext(IsEditorShown);
  useLayoutEffect(() => {
    if (!isShown) return;
    document.adoptedStyleSheets.push(sheet);
    return () => void document.adoptedStyleSheets.splice(document.adoptedStyleSheets.indexOf(sheet), 1);
  }, [sheet, isShown]);
}
