// The files of the set, each one click away.
import './set.css';
import { Tabs } from '../../ui/Tabs';
import { isChanged, linkOf, type ModelFile } from './file';
import type { FileSet } from './set';

export function FileTabs({ set, open }: { set: FileSet | undefined; open: ModelFile }) {
  if (!set || (set.members.length < 2 && !set.marks.has(open.version?.key ?? ''))) return null;
  const files = set.members.map((one) => one.file);
  // In a folder each file starts a set of its own, so the members have no lasting order.
  if (open.folder) files.sort((a, b) => a.kind.localeCompare(b.kind) || a.name.localeCompare(b.name));
  const tabs = files.map((file) => {
    const mark = set.marks.get(file.version?.key ?? '');
    const label = (
      <>
        <span class="user-text">{file.name}</span> {mark && <span class={`state ${mark.kind}`}>{mark.label}</span>}{' '}
        {isChanged(file) && <span class="state running">{file.folder ? 'Unsaved' : 'Draft'}</span>}
      </>
    );
    return { label, href: linkOf(file, set.name), current: file.id === open.id };
  });
  return (
    <div class="set-tabs">
      <Tabs label="Files of the set" tabs={tabs} />
    </div>
  );
}
