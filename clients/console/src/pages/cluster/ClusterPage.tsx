// How brokers, partitions, histories, exporters and backups are.
import './cluster.css';
import type { ComponentChildren } from 'preact';
import { get } from '../../api/client';
import type { Cluster } from '../../api/types';
import { useLive } from '../../app/live';
import { Loading } from '../../ui/Empty';
import { PageHead } from '../../ui/Page';
import { LastErasure } from '../erasure/LastErasure';
import { Health } from './Health';
import { Scaling } from './Scaling';
import { Backups, Brokers, Exporters, Partitions, Zones } from './tables';
import { troublesOf } from './troubles';

export default function ClusterPage() {
  const { data: cluster, error } = useLive((signal) => get<Cluster>('cluster', signal), [], {
    concerns: () => false,
    poll: true,
    everyMs: 5000,
  });
  const health = error ? 'UNKNOWN' : cluster?.isHealthy ? 'HEALTHY' : 'UNHEALTHY';
  return (
    <>
      <PageHead title={<>Cluster {cluster && <Health state={health} />}</>} />
      {cluster ? <Parts cluster={cluster} /> : !error && <Loading />}
    </>
  );
}

function Parts({ cluster }: { cluster: Cluster }) {
  const troubles = troublesOf(cluster);
  return (
    <>
      {troubles.length > 0 && (
        <ul class="problem cluster-troubles" aria-label="Problems">
          {troubles.map((trouble) => (
            <li key={trouble} class="user-text">
              {trouble}
            </li>
          ))}
        </ul>
      )}
      {cluster.scaling && (
        <Part title="Scaling">
          <Scaling change={cluster.scaling} />
        </Part>
      )}
      {cluster.zones.length > 0 && (
        <Part title="Zones">
          <Zones cluster={cluster} />
        </Part>
      )}
      <Part title="Brokers">
        <Brokers cluster={cluster} />
      </Part>
      <Part title="Partitions and history">
        <Partitions cluster={cluster} />
      </Part>
      <div class="split even">
        <Part title="Exporters">
          <Exporters cluster={cluster} />
        </Part>
        <Part title="Backups">
          <Backups backups={cluster.backups} />
        </Part>
      </div>
      <LastErasure />
    </>
  );
}

const Part = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <section class="stack cluster-part">
    <h2>{title}</h2>
    {children}
  </section>
);
