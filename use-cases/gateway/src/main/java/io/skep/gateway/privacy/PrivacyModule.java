package io.skep.gateway.privacy;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.Erasures;

/// Binds the ports for erasure.
@Module
public interface PrivacyModule {
  @Binds
  Erasures erasures(ErasuresUseCase useCase);
}
