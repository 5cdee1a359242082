export interface ClusterBroker {
  nodeId: number;
  address: string | null;
  version: string | null;
  health: 'HEALTHY' | 'UNHEALTHY' | 'AWAY' | 'UNKNOWN';
  problems: string[];
}

export interface Replica {
  nodeId: number;
  role: 'LEADER' | 'FOLLOWER' | 'INACTIVE' | 'AWAY';
  isHealthy: boolean;
  position: string | null;
  history: { state: string; problem: string | null; gaps: { from: string | null; to: string }[] } | null;
}

export interface ClusterPartition {
  partitionId: number;
  health: 'HEALTHY' | 'DEGRADED' | 'UNAVAILABLE';
  leader: number | null;
  replicas: Replica[];
}

export interface ClusterExporter {
  exporterId: string;
  partitionId: number;
  state: 'EXPORTING' | 'PAUSED' | 'SOFT_PAUSED' | 'DISABLED';
  position: string;
  lag: number;
  problem: string | null;
}

export interface ClusterBackups {
  hasStore: boolean;
  problem: string | null;
  totalItems: number;
  items: { backupId: string; state: string; sizeInBytes: number; problem: string | null; createdAt: string | null }[];
}

export interface Cluster {
  isHealthy: boolean;
  brokers: ClusterBroker[];
  partitions: ClusterPartition[];
  exporters: ClusterExporter[];
  backups: ClusterBackups;
}
