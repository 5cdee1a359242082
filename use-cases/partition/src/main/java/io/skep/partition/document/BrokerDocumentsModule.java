package io.skep.partition.document;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.IntoSet;
import io.skep.port.in.DiskRoom;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.document.DocumentFiles;
import jakarta.inject.Singleton;

/// Adds document storage to a broker of [BrokerUseCasesModule]. Needs [DocumentSettings] and the
/// port DocumentFiles.
@Module
public interface BrokerDocumentsModule {
  @Provides
  @Singleton
  static DocumentCopies copies(
      DocumentFiles files, DiskRoom room, DocumentSettings settings, OperatorLog log) {
    return new DocumentCopies(files, room, settings, log);
  }

  @Binds
  @IntoSet
  BackupAddition backupAddition(DocumentCopies copies);
}
