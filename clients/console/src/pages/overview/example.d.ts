// The files of the example are imported as text.
declare module '*.bpmn' {
  const text: string;
  export default text;
}

declare module '*.form' {
  const text: string;
  export default text;
}
