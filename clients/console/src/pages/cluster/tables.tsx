// The parts of a cluster, a table for each kind.
import type { Cluster, ClusterBackups, ClusterPartition, Replica } from '../../api/types';
import { count, counted } from '../../ui/format';
import { Table } from '../../ui/Table';
import { Time } from '../../ui/Time';
import { Health } from './Health';

const NOTHING = <span class="quiet">–</span>;

const held = (partitions: ClusterPartition[], nodeId: number, role: Replica['role']) =>
  partitions
    .filter(({ replicas }) => replicas.some((one) => one.nodeId === nodeId && one.role === role))
    .map(({ partitionId }) => partitionId)
    .join(', ') || NOTHING;

export const Zones = ({ cluster: { zones, brokers } }: { cluster: Cluster }) => (
  <Table label="Zones">
    <thead>
      <tr>
        <th>Zone</th>
        <th>Brokers up</th>
        <th class="number">Replicas of each partition</th>
        <th class="number">Priority</th>
        <th>If it fails</th>
      </tr>
    </thead>
    <tbody>
      {zones.map(({ name, numberOfReplicas, priority, isNeededForMajority }) => {
        const members = brokers.filter(({ zone }) => zone === name);
        const up = members.filter(({ health }) => health !== 'AWAY').length;
        return (
          <tr key={name}>
            <td>{name}</td>
            <td class={up < members.length ? 'wrong' : ''}>
              {up} of {members.length}
            </td>
            <td class="number">{numberOfReplicas}</td>
            <td class="number">{priority}</td>
            <td>{isNeededForMajority ? 'No partition has a majority' : 'Partitions keep their majority'}</td>
          </tr>
        );
      })}
    </tbody>
  </Table>
);

export const Brokers = ({ cluster: { brokers, partitions, zones } }: { cluster: Cluster }) => (
  <Table label="Brokers">
    <thead>
      <tr>
        <th>Broker</th>
        {zones.length > 0 && <th>Zone</th>}
        <th>Health</th>
        <th>Leader of</th>
        <th>Follower of</th>
        <th>Address</th>
        <th>Version</th>
      </tr>
    </thead>
    <tbody>
      {brokers.map(({ nodeId, brokerId, zone, health, address, version }) => (
        <tr key={nodeId}>
          <td>
            Broker {brokerId}
            {brokerId !== String(nodeId) && <div class="hint">Node ID {nodeId}</div>}
          </td>
          {zones.length > 0 && <td>{zone ?? NOTHING}</td>}
          <td>
            <Health state={health} />
          </td>
          <td>{held(partitions, nodeId, 'LEADER')}</td>
          <td>{held(partitions, nodeId, 'FOLLOWER')}</td>
          <td class="mono">{address ?? NOTHING}</td>
          <td>{version ?? NOTHING}</td>
        </tr>
      ))}
    </tbody>
  </Table>
);

function ReplicaFacts({ replica: { role, isHealthy, position, history } }: { replica: Replica }) {
  return (
    <>
      <Health state={role} /> {!isHealthy && role !== 'AWAY' && <Health state="UNHEALTHY" />}
      {position !== null && <div class="hint">Position {count(Number(position))}</div>}
      {history && (
        <div class={`hint ${history.problem || history.gaps.length ? 'wrong' : ''}`}>
          History {history.state.toLowerCase()}
          {history.gaps.length > 0 && `, ${counted(history.gaps.length, 'gap')}`}
        </div>
      )}
    </>
  );
}

export const Partitions = ({ cluster: { brokers, partitions } }: { cluster: Cluster }) => (
  <Table label="Partitions">
    <thead>
      <tr>
        <th>Partition</th>
        <th>Health</th>
        {brokers.map(({ nodeId, brokerId }) => (
          <th key={nodeId}>Broker {brokerId}</th>
        ))}
      </tr>
    </thead>
    <tbody>
      {partitions.map(({ partitionId, health, replicas }) => (
        <tr key={partitionId}>
          <td>Partition {partitionId}</td>
          <td>
            <Health state={health} />
          </td>
          {brokers.map(({ nodeId }) => {
            const replica = replicas.find((one) => one.nodeId === nodeId);
            return <td key={nodeId}>{replica ? <ReplicaFacts replica={replica} /> : NOTHING}</td>;
          })}
        </tr>
      ))}
    </tbody>
  </Table>
);

export function Exporters({ cluster: { exporters, partitions } }: { cluster: Cluster }) {
  const isWhole = partitions.every(({ leader, replicas }) => replicas.find((one) => one.nodeId === leader)?.position);
  const lacking = !isWhole && (
    <p class="quiet">Partitions that have no leader, or whose leader runs an older version, are not shown.</p>
  );
  if (!exporters.length) return lacking || <p class="quiet">No exporter is configured.</p>;
  return (
    <>
      <Table label="Exporters">
        <thead>
          <tr>
            <th>Exporter</th>
            <th class="number">Partition</th>
            <th>State</th>
            <th class="number">Lag</th>
            <th class="number">Position</th>
          </tr>
        </thead>
        <tbody>
          {exporters.map(({ exporterId, partitionId, state, problem, position, lag }) => (
            <tr key={`${exporterId} ${partitionId}`}>
              <td>{exporterId}</td>
              <td class="number">{partitionId}</td>
              <td>
                {problem && <Health state="FAILING" />}{' '}
                {(!problem || state !== 'EXPORTING') && <Health state={state} />}
              </td>
              <td class="number">{count(lag)}</td>
              <td class="number">{count(Number(position))}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {lacking}
    </>
  );
}

function size(bytes: number) {
  const units = ['bytes', 'kB', 'MB', 'GB', 'TB'];
  const at = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${(bytes / 1000 ** at).toFixed(at ? 1 : 0)} ${units[at]}`;
}

export function Backups({ backups: { hasStore, problem, items, totalItems } }: { backups: ClusterBackups }) {
  if (problem) return <p class="quiet">Backups cannot be listed right now.</p>;
  if (!hasStore) return <p class="quiet">No backup store is configured.</p>;
  if (!items.length)
    return (
      <p class="quiet">
        No backups yet. Run <code class="mono">skep backup create</code> to take one.
      </p>
    );
  return (
    <>
      <Table label="Backups">
        <thead>
          <tr>
            <th>Backup</th>
            <th>State</th>
            <th>Taken</th>
            <th class="number">Size</th>
          </tr>
        </thead>
        <tbody>
          {items.map((backup) => (
            <tr key={backup.backupId}>
              <td>
                {backup.backupId}
                {backup.foreign && <div class="hint">Of another cluster: {backup.clusterId}</div>}
              </td>
              <td>
                <Health state={backup.state} />
                {backup.problem && <div class="hint wrong user-text">{backup.problem}</div>}
              </td>
              <td>
                <Time iso={backup.createdAt} />
              </td>
              <td class="number">{size(backup.sizeInBytes)}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {totalItems > items.length && (
        <p class="quiet">
          Showing the latest {items.length} of {count(totalItems)}. <code class="mono">skep backup list</code> lists all
          of them.
        </p>
      )}
    </>
  );
}
