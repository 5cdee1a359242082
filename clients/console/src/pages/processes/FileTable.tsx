import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { RolloutStatus } from '../../api/types';
import { to } from '../../app/address';
import { markOf, rolloutLink } from '../../rollout/statuses';
import { Button } from '../../ui/Button';
import { EarlierRules } from '../../ui/EarlierRules';
import { counted } from '../../ui/format';
import { PageLink } from '../../ui/PageLink';
import { Table } from '../../ui/Table';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';
import { Time } from '../../ui/Time';
import { FileActions } from './FileActions';
import { isDeleted, type ListedFile, nameOf, type Versions } from './files';
import { usePauses } from './Pauses';

/** A row for the current version of each, and on demand for its others. */
export function FileTable({ what, all, rollouts }: { what: string; all: Versions[]; rollouts: RolloutStatus[] }) {
  const pausesOf = usePauses();
  return (
    <Table label="Deployed files" class="list files">
      <thead>
        <tr>
          <th>{what}</th>
          <th>Version</th>
          <th class="wide-only">File</th>
          <th>Deployed</th>
          <th>
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {all.map((one) => (
          <Rows key={one.id} versions={one} pauses={pausesOf(one.current)} rollouts={rollouts} />
        ))}
      </tbody>
    </Table>
  );
}

interface RowsProps {
  versions: Versions;
  pauses: ComponentChildren;
  rollouts: RolloutStatus[];
}

function Rows({ versions: { current, others }, pauses, rollouts }: RowsProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Row file={current} rollouts={rollouts}>
        {pauses}
        {others.length > 0 && (
          <Button kind="plain" class="other-versions" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
            {counted(others.length, 'other version')}
          </Button>
        )}
        <Pending file={current} rollouts={rollouts} />
      </Row>
      {isOpen && others.map((one) => <Row key={one.resourceKey} file={one} rollouts={rollouts} isOther />)}
    </>
  );
}

interface RowProps {
  file: ListedFile;
  rollouts: RolloutStatus[];
  isOther?: boolean;
  children?: ComponentChildren;
}

/** The version that is being rolled out, or else a withheld one that is newer than this default version. */
function Pending({ file, rollouts }: RowProps) {
  const status = rollouts.find((one) => one.defaultVersion?.processDefinitionKey === file.resourceKey);
  const pending = status?.rollout ?? status?.withheldVersions.find((one) => one.version > file.version);
  const mark = markOf(rollouts, pending?.processDefinitionKey);
  if (!status || !pending || !mark) return null;
  return (
    <div class="pending-version">
      <a class={`state ${mark.kind}`} href={rolloutLink(status)}>
        Version {pending.version} {mark.label.toLowerCase()}
      </a>
    </div>
  );
}

function Row({ file, rollouts, isOther, children }: RowProps) {
  const mark = markOf(rollouts, file.resourceKey);
  const tenant = file.tenantId === DEFAULT_TENANT ? null : file.tenantId;
  const instances = to('instances', { process: file.resourceId, tenant, version: isOther ? file.version : null });
  return (
    <tr class={isOther ? 'other-version' : undefined}>
      <td class="main">
        {file.kind === 'PROCESS' ? <PageLink href={instances}>{nameOf(file)}</PageLink> : nameOf(file)}
        {!isOther && (file.name || tenant) && (
          <div class="quiet mono">
            {file.resourceId}
            {tenant && ` of ${tenant}`}
          </div>
        )}
      </td>
      <td>
        <span class="phone-only">Version </span>
        {file.version}
        {file.versionTag && ` (${file.versionTag})`} {mark && <span class={`state ${mark.kind}`}>{mark.label}</span>}
        {file.isWithheld && <span class="state paused">Staged or rolled back</span>}
        {isDeleted(file) && (
          <span class="state canceled">
            {file.state === 'DRAINING' ? 'Deleted, instances still running' : 'Deleted'}
          </span>
        )}
        {children}
        <EarlierRules rules={file.rules} />
      </td>
      <td class="quiet wraps wide-only">{file.resourceName}</td>
      <td class="wraps">
        <Time iso={file.deploymentTime} /> {file.deployedBy && <span class="quiet">by {file.deployedBy}</span>}
      </td>
      <td>
        <FileActions file={file} isOther={isOther} />
      </td>
    </tr>
  );
}
