// These modules of dmn-js come without types. This is what the editor uses of them.
declare module 'dmn-js-properties-panel';

declare module 'dmn-js/lib/Modeler' {
  export interface ModelElement {
    $type: string;
    id: string;
    name?: string;
    decisionLogic?: ModelElement;
  }

  export interface View {
    type: 'drd' | 'decisionTable' | 'literalExpression' | 'boxedExpression';
    element: ModelElement;
  }

  export interface Viewer {
    get<T>(name: string): T;
    on(type: string, listener: () => void): void;
    on<E>(type: string, priority: number, listener: (event: E) => void): void;
  }

  export default class Modeler {
    constructor(options: object);
    importXML(xml: string, options: { open: boolean }): Promise<unknown>;
    saveXML(options: { format: boolean }): Promise<{ xml: string }>;
    getDefinitions(): ModelElement & { drgElement?: ModelElement[] };
    getViews(): View[];
    getView(element: ModelElement): View | undefined;
    getActiveView(): View | undefined;
    getActiveViewer(): Viewer | undefined;
    open(view: View): Promise<unknown>;
    on<E>(type: string, listener: (event: E) => void): void;
    destroy(): void;
  }
}
