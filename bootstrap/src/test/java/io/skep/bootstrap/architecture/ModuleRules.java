package io.skep.bootstrap.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Map;

/// Rules that keep each kind of code in the module that is named after it.
final class ModuleRules {
  private final String root;
  private final String[] deterministic;

  ModuleRules(String root, String[] deterministic) {
    this.root = root;
    this.deterministic = deterministic;
  }

  Map<String, ArchRule> all() {
    return Map.of(
        "portsOnlyDeclare", portsOnlyDeclare(),
        "portsHaveNoThreadsOrCryptography", portsHaveNoThreadsOrCryptography(),
        "modelAnalysisKnowsOnlyTheDomain", modelAnalysisKnowsOnlyTheDomain(),
        "onlyPartitionsAndAnalysisRunAnEngine", onlyPartitionsAndAnalysisRunAnEngine(),
        "stateStoreKnowsOnlyTheDisk", stateStoreKnowsOnlyTheDisk());
  }

  private String in(String packages) {
    return root + "." + packages;
  }

  /// A port is an interface with its values and exceptions. `Cancellation` and `Reveals` are
  /// mutable values that travel with a request, and `BackupMessages` is the wire form of a port's
  /// values.
  private ArchRule portsOnlyDeclare() {
    return classes()
        .that()
        .resideInAPackage(in("port.."))
        .and()
        .areTopLevelClasses()
        .and(not(nameMatching(".*\\.(Cancellation|Reveals|BackupMessages)")))
        .should(
            be(
                describe(
                    "an interface, a record, an enum or an exception",
                    (JavaClass type) ->
                        type.isInterface()
                            || type.isRecord()
                            || type.isEnum()
                            || type.isAssignableTo(Throwable.class))));
  }

  /// Signatures may name futures and executors. `Scheduler` has a default method that sleeps.
  private ArchRule portsHaveNoThreadsOrCryptography() {
    return noClasses()
        .that()
        .resideInAPackage(in("port.."))
        .and()
        .doNotHaveFullyQualifiedName(in("port.out.Scheduler"))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.util.concurrent..", "java.security..", "javax..")
                .or(assignableTo(Thread.class))
                .or(assignableTo(ThreadLocal.class))
                .and(not(nameMatching(".*\\.(Completion\\w+|CompletableFuture|Executor)"))));
  }

  /// The command line runs checks and scenarios without a server.
  private ArchRule modelAnalysisKnowsOnlyTheDomain() {
    return classes()
        .that()
        .resideInAnyPackage(deterministic)
        .and()
        .resideInAPackage(in("analysis.."))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(deterministic)
                .or(
                    resideInAnyPackage(
                        "java.lang..",
                        "java.util..",
                        "java.time..",
                        "java.math..",
                        "java.nio.charset",
                        "org.jspecify.annotations")));
  }

  private ArchRule onlyPartitionsAndAnalysisRunAnEngine() {
    return noClasses()
        .that(resideOutsideOfPackages(in("domain.engine"), in("partition.."), in("analysis..")))
        .should()
        .callConstructorWhere(
            describe(
                "it creates an engine",
                call -> call.getTargetOwner().getName().equals(in("domain.engine.Engine"))));
  }

  /// A partition with one replica uses the state store without Raft.
  private ArchRule stateStoreKnowsOnlyTheDisk() {
    return noClasses()
        .that()
        .resideInAPackage(in("state.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..")
                .and(
                    resideOutsideOfPackages(
                        in("state.."), in("disk.."), in("port.out.."), in("domain.."))));
  }
}
