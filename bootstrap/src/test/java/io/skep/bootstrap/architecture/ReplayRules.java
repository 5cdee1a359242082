package io.skep.bootstrap.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.lang.ArchRule;
import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.engine.Feature;
import java.util.EnumSet;
import java.util.Set;

/// The behavior of earlier releases exists only to replay their logs.
final class ReplayRules {
  /// They select the form in which the history and the record files store a replayed entry.
  private static final Set<Feature> STORED_FORMS =
      EnumSet.of(Feature.PACKED_HISTORY, Feature.HISTORY_RUNS, Feature.RECORD_BLOCKS);

  private ReplayRules() {}

  /// All other code may ask only for what this release adds, and for the rules of a deployed
  /// version.
  static ArchRule onlyTheEngineKnowsEarlierLogic(String root) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            root + ".domain.engine..", root + ".adapter.bpmn..", root + ".analysis.explain..")
        .should()
        .accessFieldWhere(
            DescribedPredicate.describe("a feature of an earlier release", ReplayRules::isEarlier));
  }

  private static boolean isEarlier(JavaFieldAccess access) {
    if (!access.getTargetOwner().isEquivalentTo(Feature.class)) return false;
    Feature feature = Feature.valueOf(access.getName());
    return feature.isIn(PreviousRelease.LOGIC_VERSION)
        && !feature.belongsToVersion()
        && !STORED_FORMS.contains(feature);
  }
}
