// Gives the modeler the element templates in the folder of `skep dev`, and reports those that it cannot use.
import './templates.css';
import { CloudElementTemplatesValidator } from 'bpmn-js-element-templates';
import type Modeler from 'bpmn-js/lib/Modeler';
import { useEffect, useRef, useState } from 'preact/hooks';
import { explain, get } from '../../../api/client';
import { useLive } from '../../../app/live';
import { counted } from '../../../ui/format';
import { adapted, OWN_TEMPLATES } from './own';
import type { Template, Templates } from './template';

interface TemplateFile {
  name: string;
  /** Null if there is a problem. */
  text: string | null;
  problem: string | null;
}

/** See FolderRoutes.java. `files` is absent if the request has named the current revision. */
interface Listing {
  revision: string;
  files?: TemplateFile[];
}

const POLL_MS = 1000;

/** A file has one template or a list. Throws if it has neither. */
function parse({ text, problem }: TemplateFile): Template[] {
  if (text === null) throw new Error(problem!);
  let content: unknown;
  try {
    content = JSON.parse(text);
  } catch (error) {
    throw new Error(`It is not valid JSON. ${explain(error)}`, { cause: error });
  }
  const all = [content].flat() as (Template | null)[];
  // The library uses IDs as the keys of plain objects.
  if (all.every((one) => typeof one?.id === 'string' && !(one.id in {}))) return all as Template[];
  throw new Error('Each template must be a JSON object with its own "id".');
}

function load(modeler: Modeler, files: TemplateFile[]) {
  const validator = new CloudElementTemplatesValidator(modeler.get('moddle'));
  const problems = files.flatMap((file) => {
    const known = validator.getErrors().length;
    try {
      validator.addAll(parse(file));
      const error: Error | undefined = validator.getErrors()[known];
      return error ? `${file.name}: ${error.message}` : [];
    } catch (error) {
      return `${file.name}: ${explain(error)}`;
    }
  });
  const found = (validator.getValidTemplates() as Template[]).flatMap(adapted);
  const own = OWN_TEMPLATES.filter(({ id, version }) => !found.some((one) => one.id === id && one.version === version));
  modeler.get<Templates>('elementTemplates').set([...own, ...found]);
  return problems;
}

export function FolderTemplates({ modeler }: { modeler: Modeler }) {
  const last = useRef<Listing>({ revision: '' });
  const [problems, setProblems] = useState<string[]>([]);
  async function read(signal: AbortSignal) {
    const listing = await get<Listing>(
      `dev/templates?${new URLSearchParams({ known: last.current.revision })}`,
      signal,
    );
    if (listing.files) last.current = listing;
    return last.current.files;
  }
  const { data: files } = useLive(read, [], { poll: true, everyMs: POLL_MS, quiet: true });
  useEffect(() => files && setProblems(load(modeler, files)), [modeler, files]);
  if (!problems.length) return null;
  return (
    <div role="note" class="template-problems">
      <details>
        <summary>
          The editor ignores the invalid element templates in {counted(problems.length, 'file')} of this folder.
        </summary>
        <ul tabIndex={0}>
          {problems.map((problem) => (
            <li>{problem}</li>
          ))}
        </ul>
      </details>
    </div>
  );
}
