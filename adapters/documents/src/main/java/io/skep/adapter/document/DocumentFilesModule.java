package io.skep.adapter.document;

import dagger.Module;
import dagger.Provides;
import io.skep.disk.Disk;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DocumentDirectory;
import io.skep.port.out.document.DocumentFiles;
import io.skep.port.out.security.Signatures;
import jakarta.inject.Singleton;

/// The files of documents, for brokers and gateways. Needs [DocumentSettings].
@Module
public interface DocumentFilesModule {
  @Provides
  @Singleton
  static DocumentFiles copies(DocumentSettings settings) {
    return new CopyFiles(settings, Disk.REAL);
  }

  @Provides
  @Singleton
  static DocumentDirectory directory(DocumentSettings settings) {
    return new DirectoryFiles(settings);
  }

  @Provides
  static Signatures signatures() {
    return new HmacSignatures();
  }
}
