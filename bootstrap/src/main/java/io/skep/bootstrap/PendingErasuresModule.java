package io.skep.bootstrap;

import dagger.Module;
import dagger.Provides;
import io.skep.adapter.backup.PendingErasureFiles;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.backup.PendingErasures;

/// Finds the records of erasures in the broker's data directory.
@Module
interface PendingErasuresModule {
  @Provides
  static PendingErasures pendingErasures(DocumentSettings settings) {
    return new PendingErasureFiles(settings.dataDirectory());
  }
}
