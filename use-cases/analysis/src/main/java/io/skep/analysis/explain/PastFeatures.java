package io.skep.analysis.explain;

import static io.skep.analysis.past.HistoryReader.number;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.Past;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Replayed;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CauseType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Knows with which [Feature]s the engine evaluated the expressions of a step: by the logic version
/// of its log entry, and from release 0.6 on also by the rules of its process version.
final class PastFeatures {
  /// A logic version, and the rules of a process version.
  record Logic(int version, ModelRules rules) {}

  private final HistoryReader reader;
  private final Past past;
  private final Models models;

  /// The instance's first cause, if it has any; `null` until it is needed.
  private @Nullable List<Hit> firstCause;

  PastFeatures(HistoryReader reader, Past past, Models models) {
    this.reader = reader;
    this.past = past;
    this.models = models;
  }

  /// @param step `null` for an evaluation that the element would make now
  Logic of(ElementRun run, @Nullable Moment step) {
    Hit version = models.versionOf(run);
    int logicVersion =
        step == null || step.timeMs() == 0 ? Engine.LOGIC_VERSION : logicAt(step.timeMs(), version);
    ModelRules rules =
        version != null && !Replayed.RULES_BY_ENTRY.isIn(logicVersion)
            ? VersionRules.of(Entity.PROCESS_DEFINITION, version)
            : ModelRules.ofLogic(logicVersion);
    return new Logic(logicVersion, rules);
  }

  private int logicAt(long timeMs, @Nullable Hit version) {
    for (Hit cause : past.causes().reversed())
      if (number(CauseFields.TIMESTAMP, cause) <= timeMs)
        return (int) number(CauseFields.LOGIC_VERSION, cause);
    // Causes are recorded since release 0.5, but a gap in the history also loses them. Only the
    // row of a version that was deployed before that release lacks its deployment.
    boolean isBeforeCauses =
        version != null
            && ProcessDefinitionFields.DEPLOYMENT_KEY.of(version) == null
            && firstCause().stream().allMatch(cause -> isLater(cause, timeMs));
    return isBeforeCauses ? ModelRules.RELEASE_0_4.number() : Engine.LOGIC_VERSION;
  }

  private static boolean isLater(Hit cause, long timeMs) {
    CauseType type = CauseFields.TYPE.of(cause);
    return number(CauseFields.TIMESTAMP, cause) > timeMs && (type == null || !type.isStart());
  }

  /// The causes of a large instance are not read with it.
  private List<Hit> firstCause() {
    if (!past.causes().isEmpty()) return past.causes().subList(0, 1);
    Condition own = CauseFields.PROCESS_INSTANCE_KEY.equalTo(past.instance().id());
    if (firstCause == null)
      firstCause = HistoryReader.ifSupported(() -> reader.first(Entity.CAUSE, own, 1));
    return firstCause;
  }
}
