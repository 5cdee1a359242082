package io.skep.analysis;

import dagger.Module;
import io.skep.analysis.explain.ExplainModule;
import io.skep.analysis.replay.ReplayModule;
import io.skep.analysis.warning.WarningModule;

/// Binds the ports for explanations, replays and model warnings. Needs a gateway's ports.
@Module(includes = {ExplainModule.class, ReplayModule.class, WarningModule.class})
public interface AnalysisModule {}
