// Opens a file or a deployed version in its editor.
import './editor.css';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { call, get } from '../../api/client';
import type { DeployedFile } from '../../api/types';
import { useAddress } from '../../app/address';
import { act } from '../../app/command';
import type { Editing, Kind, TextFile } from '../../editor/editing';
import { Button } from '../../ui/Button';
import { download } from '../../ui/csv';
import { PageHead } from '../../ui/Page';
import { chosenTenant } from '../../ui/TenantChoice';
import { Drawer } from './Drawer';
import { Part } from './Part';
import { EDITORS } from './parts';

export default function EditorPage() {
  const { query } = useAddress();
  const [file, setFile] = useState<TextFile>();
  const key = query.get('process') ?? query.get('decision') ?? query.get('form');
  const kind = query.get('new') as Kind | null;
  useEffect(() => {
    void act('', async () => {
      if (kind) setFile({ name: `new.${kind}`, text: (await EDITORS[kind]!.empty()).default('new', 'New') });
      if (!key) return;
      const { resourceName: name } = await get<DeployedFile>(`deployed-files/${key}`);
      const options = { text: true, accept: 'application/octet-stream' };
      setFile({ name, text: await call<string>('GET', `deployed-files/${key}/content`, options) });
    });
  }, [key, kind]);
  if (file) return <Workspace key={file} file={file} />;
  return (
    <>
      <PageHead title="Editor" />
      <input
        type="file"
        aria-label="Open a file"
        onChange={async ({ currentTarget: { files } }) =>
          files?.[0] && setFile({ name: files[0].name, text: await files[0].text() })
        }
      />
    </>
  );
}

function Workspace({ file }: { file: TextFile }) {
  const [draft, setDraft] = useState(file);
  const [modeler, onModeler] = useState<Editing['modeler']>(null);
  const [fault, onFault] = useState('');
  const kind = file.name.replace(/^.*\./, '') as Kind;
  const editing = useMemo(
    () => ({ kind, draft, tenantId: chosenTenant(), others: [], folder: null, modeler }),
    [draft, modeler],
  );
  const onChange = (text: string) => setDraft({ name: file.name, text });
  const editor = EDITORS[kind];
  return (
    <div class="editor-workspace">
      <PageHead
        class="editor-bar"
        title={file.name}
        actions={<Button onClick={() => download(draft.name, new Blob([draft.text]))}>Download</Button>}
      />
      {fault && (
        <p class="problem user-text" role="alert">
          {fault}
        </p>
      )}
      <div class="editor-main">
        {editor && <Part load={editor.load} props={{ text: file.text, editing, onChange, onFault, onModeler }} />}
      </div>
      <Drawer editing={editing} />
    </div>
  );
}
