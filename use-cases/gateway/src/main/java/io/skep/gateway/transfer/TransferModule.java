package io.skep.gateway.transfer;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.Transfers;

/// Binds the port for exports and imports.
@Module
public interface TransferModule {
  @Binds
  Transfers transfers(TransfersUseCase useCase);
}
