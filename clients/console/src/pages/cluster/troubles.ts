// What is wrong with a cluster, in sentences, the worst first.
import type { Cluster, ClusterBroker, ClusterPartition } from '../../api/types';
import { when, words } from '../../ui/format';

export function troublesOf({ brokers, partitions, exporters, backups }: Cluster) {
  const all = [
    ...(brokers.length ? [] : ['This gateway has not discovered any brokers.']),
    ...partitions
      .filter(({ health }) => health === 'UNAVAILABLE')
      .map(({ partitionId, leader }) => {
        const why = leader === null ? 'it has no leader' : 'a majority of its replicas are unreachable';
        return `Partition ${partitionId} is not accepting commands: ${why}.`;
      }),
    ...ofBrokers(brokers),
    ...exporters
      .filter(({ problem }) => problem)
      .map((one) => `Exporter ${one.exporterId} is failing on partition ${one.partitionId}: ${one.problem}`),
    ...partitions.flatMap((partition) => ofHistory(partition, brokers)),
    ...(backups.problem ? [`Backups cannot be listed: ${backups.problem}`] : []),
  ];
  return [...new Set(all)];
}

/** A problem that several brokers report, such as a refused gateway, is listed once. */
function ofBrokers(brokers: ClusterBroker[]) {
  return brokers.flatMap(({ brokerId, health, problems }) =>
    problems.map((problem) => {
      if (health === 'AWAY') return `Broker ${brokerId} is unreachable: ${problem}`;
      const ids = brokers
        .filter((other) => other.health !== 'AWAY' && other.problems.includes(problem))
        .map((other) => other.brokerId);
      return `${ids.length > 1 ? 'Brokers' : 'Broker'} ${ids.join(', ')}: ${problem}`;
    }),
  );
}

const ofHistory = ({ partitionId, replicas }: ClusterPartition, brokers: ClusterBroker[]) =>
  replicas.flatMap(({ nodeId, history }) => {
    if (!history) return [];
    const name = `The history of partition ${partitionId}`;
    const broker = brokers.find((one) => one.nodeId === nodeId)?.brokerId ?? nodeId;
    const state = words(history.state).toLowerCase();
    return [
      ...(history.problem ? [`${name} on broker ${broker} is ${state}: ${history.problem}`] : []),
      ...history.gaps.map(({ from, to }) => `${name} has a gap from ${when(from) || 'the beginning'} to ${when(to)}.`),
    ];
  });
