package io.skep.gateway.document;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.document.DocumentImport;
import io.skep.port.in.document.DocumentStore;

/// Binds the ports for documents. Needs [GatewayUseCasesModule],
/// [io.skep.port.in.document.DocumentSettings] and the ports DocumentDirectory, Signatures and
/// OperatorLog.
@Module
public interface DocumentUseCasesModule {
  @Binds
  DocumentStore documentStore(DocumentStoreUseCase useCase);

  @Binds
  DocumentImport documentImport(DocumentImportUseCase useCase);
}
