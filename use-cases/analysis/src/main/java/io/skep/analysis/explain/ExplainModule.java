package io.skep.analysis.explain;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.InstanceExplanations;
import io.skep.port.in.query.WaitReasons;

/// Binds the ports for explanations and wait reasons of process instances.
@Module
public interface ExplainModule {
  @Binds
  InstanceExplanations explanations(InstanceExplanationsUseCase useCase);

  @Binds
  WaitReasons waitReasons(WaitReasonsUseCase useCase);
}
