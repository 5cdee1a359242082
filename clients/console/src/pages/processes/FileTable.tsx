import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { DeployedFile } from '../../api/types';
import { to } from '../../app/address';
import { Button } from '../../ui/Button';
import { counted } from '../../ui/format';
import { PageLink } from '../../ui/PageLink';
import { Table } from '../../ui/Table';
import { DEFAULT_TENANT } from '../../ui/TenantChoice';
import { Time } from '../../ui/Time';
import { FileActions } from './FileActions';
import { isDeleted, nameOf, type Versions } from './files';
import { usePauses } from './Pauses';

/** A row for the current version of each, and on demand for its others. */
export function FileTable({ what, all }: { what: string; all: Versions[] }) {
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
          <Rows key={one.id} versions={one} pauses={pausesOf(one.current)} />
        ))}
      </tbody>
    </Table>
  );
}

function Rows({ versions: { current, others }, pauses }: { versions: Versions; pauses: ComponentChildren }) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Row file={current}>
        {pauses}
        {others.length > 0 && (
          <Button kind="plain" class="other-versions" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
            {counted(others.length, 'other version')}
          </Button>
        )}
      </Row>
      {isOpen && others.map((one) => <Row key={one.resourceKey} file={one} isOther />)}
    </>
  );
}

function Row({ file, isOther, children }: { file: DeployedFile; isOther?: boolean; children?: ComponentChildren }) {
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
        {file.versionTag && ` (${file.versionTag})`}{' '}
        {isDeleted(file) && (
          <span class="state canceled">
            {file.state === 'DRAINING' ? 'Deleted, instances still running' : 'Deleted'}
          </span>
        )}
        {children}
      </td>
      <td class="quiet wraps wide-only">{file.resourceName}</td>
      <td class="wraps">
        <Time iso={file.deploymentTime} /> {file.deployedBy && <span class="quiet">by {file.deployedBy}</span>}
      </td>
      <td>
        <FileActions file={file} />
      </td>
    </tr>
  );
}
