// Checks the constraints of element templates, such as required fields, which `skep check` does not know.
import { CloudElementTemplatesLinterPlugin } from 'bpmn-js-element-templates';
import type ElementRegistry from 'diagram-js/lib/core/ElementRegistry';

export type TemplateCheck = () => { elementId: string; message: string }[];

interface Templates {
  get(element: object): object | null;
  getAll(): object[];
}

function templateCheck(templates: Templates, elements: ElementRegistry): TemplateCheck {
  const { resolver } = CloudElementTemplatesLinterPlugin([]);
  const createRule = resolver.resolveRule('bpmnlint-plugin-element-templates', 'validate');
  return () => {
    const rule = createRule({ templates: templates.getAll() });
    const found: ReturnType<TemplateCheck> = [];
    const report = (elementId: string, message: string) => found.push({ elementId, message });
    // An element with another tool's template needs none of ours.
    for (const { businessObject } of elements.filter((one) => one.type !== 'label' && !!templates.get(one)))
      rule.check(businessObject, { report });
    return found;
  };
}

/** Adds the service `templateCheck`. */
export const TemplateCheckModule = {
  templateCheck: ['factory', ['elementTemplates', 'elementRegistry', templateCheck]],
};
