// Skep's own element templates, as the editor offers them.
import packaged from 'skep:element-templates';
import type { Property, Template } from './template';

const isRetryTemplate = ({ id }: Template) => id.startsWith('io.skep.retry-policy-');
const isPolicy = ({ binding }: Property) => binding.name?.startsWith('skep.retry.');

/** The fields of a retry policy. */
export const POLICY = packaged.find(isRetryTemplate)!.properties.filter(isPolicy);

/**
 * Adapts Skep's templates, of which a folder may have copies, and passes others through. The retry policy is a group of
 * its own here, so no template has it. The first group of a template has its required fields.
 */
export function adapted(template: Template): Template[] {
  if (!template.id.startsWith('io.skep.')) return [template];
  if (isRetryTemplate(template)) return [];
  const groups = template.groups?.map((group, at) => ({ openByDefault: at === 0, ...group })) ?? [];
  return [{ ...template, groups, properties: template.properties.filter((one) => !isPolicy(one)) }];
}

export const OWN_TEMPLATES = packaged.flatMap(adapted);
