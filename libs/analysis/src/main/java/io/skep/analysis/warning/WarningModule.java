package io.skep.analysis.warning;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.ModelWarnings;

/// Binds the port for warnings about deployed models.
@Module
public interface WarningModule {
  @Binds
  ModelWarnings modelWarnings(ModelWarningsUseCase useCase);
}
