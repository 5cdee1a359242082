import { useLayoutEffect } from 'preact/hooks';

/**
 * Applies a style sheet while the component is mounted, so that the styles of a library do not reach the viewers and the
 * other editors. Call it before the effect that creates the editor.
 *
 *     import sheet from './bpmn.css' with { type: 'css' };
 */
export function useSheet(sheet: CSSStyleSheet) {
  useLayoutEffect(() => {
    document.adoptedStyleSheets.push(sheet);
    return () => void document.adoptedStyleSheets.splice(document.adoptedStyleSheets.indexOf(sheet), 1);
  }, [sheet]);
}
