// dmn-js comes without types. This is what the console uses of it.
declare module 'dmn-js/lib/Viewer' {
  export default class Viewer {
    constructor(options: { container: HTMLElement; drd?: object });
    /** Opens the graph if there is a diagram, else the first decision. */
    importXML(xml: string): Promise<{ warnings: unknown[] }>;
    getActiveViewer(): { get<T>(name: string): T; on<E>(type: string, listener: (event: E) => void): void };
    destroy(): void;
  }
}
