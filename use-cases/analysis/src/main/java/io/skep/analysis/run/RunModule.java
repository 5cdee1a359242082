package io.skep.analysis.run;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.draft.DraftRuns;

/// Binds the port for runs of drafts.
@Module
public interface RunModule {
  @Binds
  DraftRuns draftRuns(DraftRunsUseCase useCase);
}
