// These modules of bpmn-js come without types. The editor only passes them on.
declare module '@bpmn-io/element-template-chooser';
declare module '@bpmn-io/element-template-icon-renderer';
declare module '@bpmn-io/properties-panel';
declare module '@bpmn-io/variable-resolver';
declare module 'bpmn-js-create-append-anything';
declare module 'bpmn-js-element-templates';
declare module 'bpmn-js-properties-panel';
declare module 'camunda-bpmn-js-behaviors/lib/camunda-cloud';

/** The files in packaging/element-templates, see build/editors.js. */
declare module 'skep:element-templates' {
  const templates: import('./templates/template').Template[];
  export default templates;
}
