package io.skep.bootstrap.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import io.skep.domain.engine.Replayed;

/// The behavior of earlier releases exists only to replay their logs.
final class ReplayRules {
  private ReplayRules() {}

  /// The history packs a replayed entry as the replicas did that ran it first, so that its files
  /// are equal on all of them.
  static ArchRule onlyTheEngineKnowsEarlierLogic(String root) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            root + ".domain.engine..",
            root + ".domain.expression",
            root + ".adapter.bpmn..",
            root + ".analysis.explain..")
        .and()
        .doNotHaveFullyQualifiedName(root + ".adapter.history.IndexWriter")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Replayed.class);
  }
}
