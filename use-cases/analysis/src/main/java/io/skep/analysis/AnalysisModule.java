package io.skep.analysis;

import dagger.Module;
import io.skep.analysis.explain.ExplainModule;
import io.skep.analysis.replay.ReplayModule;
import io.skep.analysis.run.RunModule;
import io.skep.analysis.warning.WarningModule;

/// Binds the ports for explanations, replays, runs of drafts and model warnings. Needs a gateway's
/// ports.
@Module(includes = {ExplainModule.class, ReplayModule.class, RunModule.class, WarningModule.class})
public interface AnalysisModule {}
