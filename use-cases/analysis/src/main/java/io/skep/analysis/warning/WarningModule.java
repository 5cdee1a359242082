package io.skep.analysis.warning;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.ModelWarnings;
import io.skep.port.in.RuleWarnings;
import io.skep.port.in.draft.DraftChecks;

/// Binds the ports for warnings about deployed models and drafts.
@Module
public interface WarningModule {
  @Binds
  ModelWarnings modelWarnings(ModelWarningsUseCase useCase);

  @Binds
  RuleWarnings ruleWarnings(RuleWarningsUseCase useCase);

  @Binds
  DraftChecks draftChecks(DraftChecksUseCase useCase);
}
