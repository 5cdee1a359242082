package io.skep.bootstrap.system;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.port.out.Clock;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.RecentLog;
import io.skep.port.out.Scheduler;

/// What the JVM itself offers.
@Module
public interface SystemModule {
  @Binds
  Clock clock(SystemClock clock);

  @Binds
  HeapMemory heapMemory(JvmHeap heap);

  @Binds
  Scheduler scheduler(ThreadScheduler scheduler);

  @Binds
  OperatorLog operatorLog(LoggedOperatorLog log);

  @Provides
  static RecentLog recentLog() {
    return LogTee::installedLines;
  }
}
