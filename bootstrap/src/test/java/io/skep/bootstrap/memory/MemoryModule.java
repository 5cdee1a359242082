package io.skep.bootstrap.memory;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.IntoSet;
import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.port.in.DiskSettings;
import io.skep.port.in.directory.DirectoryCopy;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.DataDisk;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.NoHistory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import jakarta.inject.Singleton;
import java.time.Duration;

/// In place of all adapters that do I/O. The codec and the languages are functions and stay.
@Module
interface MemoryModule {
  @Binds
  PartitionLogs partitionLogs(MemoryLogs logs);

  @Binds
  Membership membership(MemoryCluster cluster);

  @Binds
  LogCodec logCodec(SbeLogCodec codec);

  @Binds
  Clock clock(Silence silence);

  @Binds
  Scheduler scheduler(Silence silence);

  @Binds
  OperatorLog operatorLog(Silence silence);

  @Binds
  @IntoSet
  RecordSink recordSink(Silence silence);

  @Provides
  static HistoryFeed historyFeed() {
    return new NoHistory();
  }

  @Binds
  PartitionMetrics partitionMetrics(Silence silence);

  @Binds
  GatewayMetrics gatewayMetrics(Silence silence);

  @Provides
  static DiskSettings diskSettings() {
    return new DiskSettings(false, Duration.ZERO, 1, 0);
  }

  @Provides
  static DataDisk dataDisk() {
    return new DataDisk() {
      @Override
      public String directory() {
        return "memory";
      }

      @Override
      public long freeBytes() {
        throw new UnsupportedOperationException("nobody watches it");
      }
    };
  }

  @Provides
  static DirectoryCopy directory() {
    return DirectoryCopy.NONE;
  }

  @Provides
  static HeapMemory heapMemory() {
    return new HeapMemory() {
      @Override
      public long maxBytes() {
        return 1L << 30;
      }

      @Override
      public long usedBytes() {
        return 0;
      }
    };
  }

  @Provides
  @Singleton
  static BrokerClient brokerClient(MemoryCluster cluster, LogCodec codec) {
    return cluster.client(codec);
  }
}
