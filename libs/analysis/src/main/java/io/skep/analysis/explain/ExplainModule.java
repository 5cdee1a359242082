package io.skep.analysis.explain;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.InstanceExplanations;

/// Binds the port for explanations of process instances.
@Module
public interface ExplainModule {
  @Binds
  InstanceExplanations explanations(InstanceExplanationsUseCase useCase);
}
