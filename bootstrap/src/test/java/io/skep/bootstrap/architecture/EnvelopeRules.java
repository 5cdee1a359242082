package io.skep.bootstrap.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.implement;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;

/// Envelopes are a stored form. Other code uses `CommandContext` and `Envelopes`.
final class EnvelopeRules {
  private EnvelopeRules() {}

  /// The sealed `Command` must permit the interface `Envelope`, and the exhaustive switch in
  /// `Deciders` must have a case for it.
  static ArchRule onlyCodecsNameEnvelopes(String root) {
    String engine = root + ".domain.engine";
    String envelope = engine + ".admin.envelope.Envelope";
    var elsewhere =
        resideOutsideOfPackages(engine + ".admin.envelope", root + ".adapter.sbe.codec");
    return CompositeArchRule.of(
            noClasses().that(elsewhere).should().dependOnClassesThat(implement(envelope)))
        .and(
            noClasses()
                .that(elsewhere)
                .and()
                .doNotHaveFullyQualifiedName(engine + ".Command")
                .and()
                .doNotHaveFullyQualifiedName(engine + ".Deciders")
                .should()
                .dependOnClassesThat(assignableTo(envelope)));
  }
}
