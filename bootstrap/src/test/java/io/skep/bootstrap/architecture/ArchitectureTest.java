package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.EvaluationResult;
import io.skep.domain.view.Entity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitectureTest {
  static final JavaClasses PROJECT =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          // What other modules share for tests.
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.skep");

  private static final String VIOLATIONS = "io.skep.bootstrap.architecture.violation";

  private static final JavaClasses FIXTURES = new ClassFileImporter().importPackages(VIOLATIONS);

  /// Modules that are not in the jar, besides those in `testing/`.
  private static final Set<String> OUTSIDE =
      Set.of(
          "examples",
          "clients/test-kit",
          "clients/camunda7-starter",
          "clients/camunda7-test",
          "clients/spring-transactions");

  /// Else a rule would hold because there is nothing that it looks at.
  @Test
  void shouldSeeEveryPackageOfEveryModule() throws IOException {
    var unseen = new TreeSet<String>();
    for (String module : MavenModules.directories()) {
      Path sources = MavenModules.ROOT.resolve(module).resolve("src/main/java");
      if (!Files.isDirectory(sources.resolve("io/skep"))) continue;
      if (module.startsWith("testing/") || OUTSIDE.contains(module)) continue;
      try (Stream<Path> files = Files.walk(sources.resolve("io/skep"))) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .map(file -> sources.relativize(file.getParent()).toString())
            .forEach(name -> unseen.add(name.replace(File.separatorChar, '.')));
      }
    }
    assertTrue(unseen.contains("io.skep.cli"));

    PROJECT.forEach(type -> unseen.remove(type.getPackageName()));

    assertEquals(Set.of(), unseen);
  }

  @Test
  void shouldNotSeeTests() {
    assertFalse(PROJECT.stream().anyMatch(type -> type.getSimpleName().endsWith("Test")));
  }

  /// All others name a constant of `domain.view`, which the compiler checks.
  @Test
  void shouldLookFieldsUpByNameInParsersOnly() {
    var byName = PROJECT.get(Entity.class).getMethod("field", String.class);

    var callers = new TreeSet<String>();
    byName.getCallsOfSelf().forEach(call -> callers.add(call.getOriginOwner().getSimpleName()));

    assertEquals(Set.of("QueryForm"), callers);
  }

  @TestFactory
  Stream<DynamicTest> shouldKeepTo() {
    return new Rules("io.skep")
        .all().entrySet().stream()
            .map(rule -> dynamicTest(rule.getKey(), () -> rule.getValue().check(PROJECT)));
  }

  @ParameterizedTest
  @CsvSource({
    "domainDependsOnNothing, domain.ReadsFiles",
    "domainDependsOnNothing, domain.KnowsAPort",
    "domainHasNoClockAndNoChance, domain.AsksForTheTime",
    "domainHasNoClockAndNoChance, domain.MeasuresTime",
    "domainHasNoClockAndNoChance, domain.ReadsTheCalendar",
    "domainHasNoClockAndNoChance, domain.ThrowsDice",
    "domainHasNoClockAndNoChance, domain.SeedsItself",
    "domainHasNoClockAndNoChance, domain.MakesAnId",
    "domainHasNoClockAndNoChance, domain.StartsAThread",
    "domainIsLayered, domain.engine.Searches",
    "domainIsLayered, domain.engine.AnswersQueries",
    "domainIsLayered, domain.view.KnowsSearches",
    "domainIsLayered, domain.cluster.KnowsCommands",
    "engineIsLayered, domain.engine.kernel.KnowsJobs",
    "engineIsLayered, domain.engine.process.job.KnowsBatches",
    "engineIsLayered, domain.engine.operation.KnowsBackups",
    "engineIsLayered, domain.engine.misplaced.InNoLayer",
    "adaptersDoNotKnowEachOther, adapter.raft.CallsHttp",
    "adaptersDoNotKnowEachOther, adapter.config.StartsAServer",
    "onlyBootstrapKnowsAdapters, port.in.CallsAnAdapter",
    "httpServerKnowsNoPorts, http.KnowsAPort",
    "adaptersDoNotKnowBootstrap, adapter.raft.ReadsConfiguration",
    "loadGeneratorKnowsNothingOfTheRest, load.ReadsKeys",
    "onlyBootstrapKnowsTheLoadGenerator, port.in.Loads",
    "portsOutDependOnDomainOnly, port.out.KnowsWhoCalls",
    "portsOutDependOnDomainOnly, port.out.IsInjected",
    "portsInDependOnPortsOutAndDomainOnly, port.in.Logs",
    "useCasesDependOnPortsAndDomainOnly, partition.LogsByItself",
    "gatewayAndPartitionDoNotKnowEachOther, partition.KnowsTheGateway",
    "onlyBootstrapKnowsUseCases, adapter.http.CallsAUseCase",
    "portsOnlyDeclare, port.in.DecidesByItself",
    "portsHaveNoThreadsOrCryptography, port.out.Signs",
    "portsHaveNoThreadsOrCryptography, port.out.Locks",
    "modelAnalysisKnowsOnlyTheDomain, analysis.check.AsksAPort",
    "analysisHasNoCycles, analysis.check.AsksAPort",
    "onlyPartitionsAndAnalysisRunAnEngine, gateway.RunsAnEngine",
    "stateStoreKnowsOnlyTheDisk, state.KnowsAnInboundPort",
    "onlyCodecsNameEnvelopes, gateway.OpensAnEnvelope",
    "onlyTheEngineKnowsEarlierLogic, gateway.ServesAnOldRelease",
    "onlyKnownClientsConnect, adapter.http.CallsPastTheProxy",
    "useCasesAreHidden, gateway.OpenUseCase",
    "partitionHasNoCycles, partition.jobs.KnowsItsCaller",
    "gatewayHasNoCycles, gateway.jobs.KnowsItsCaller",
    "onlyTheEngineCallsDeciders, domain.engine.process.timer.Timers",
    "onlyTheEngineCallsDeciders, domain.engine.process.timer.CompletesJobs",
    "onlyTheStateAppliesEvents, domain.engine.process.timer.Timers",
    "library io.netty.., port.in.SpeaksNetty",
    "library io.grpc.., adapter.raft.SpeaksGrpc",
    "library org.apache.ratis.., adapter.http.SpeaksRatis",
    "library io.micrometer.., port.in.Counts",
    "library org.agrona.concurrent.., domain.UsesBuffers",
    "library io.camunda.zeebe.model.., domain.ReadsModels",
    "converterKnowsNothingOfTheRest, converter.KnowsAnAdapter",
    "raftHasNoCycles, adapter.raft.log.KnowsItsCaller",
    "restHasNoCycles, adapter.rest.job.KnowsTheWiring",
    "connectorsHaveNoCycles, adapter.connector.job.KnowsTheWiring",
    "commandLineHasNoCycles, cli.job.KnowsItsCaller",
    "commandLineKnowsNothingOfTheRest, cli.KnowsAnAdapter",
    "devtoolsKnowOnlyDomainAndCommandLine, devtools.KnowsAnAdapter",
    "commandsReadNoFieldByName, cli.job.ReadsAFieldByName",
    "moverKnowsNothingOfTheRest, mover.KnowsAnAdapter",
    "moverReadsNoFieldByName, mover.ReadsAFieldByName",
    "apiClientKnowsNothingOfTheRest, api.KnowsAnAdapter",
    "commandLineAndMoverShareOneClient, cli.HasItsOwnClient",
    "commandLineAndMoverShareOneClient, mover.HasItsOwnClient",
    "onlyTheCommandLineKnowsTheMover, gateway.Moves",
    "library org.apache.hc.., adapter.raft.CallsOtherHosts",
    "onlyTheGuardConnects, adapter.connector.rest.GoesAroundTheGuard",
    "library java.sql.., adapter.raft.SpeaksSql",
    "library software.amazon.., adapter.raft.SpeaksS3",
    "library org.snakeyaml.., adapter.raft.ReadsYaml",
  })
  void shouldCatch(String rule, String violator) {
    // when
    EvaluationResult result = new Rules(VIOLATIONS).all().get(rule).evaluate(FIXTURES);

    // then
    assertTrue(
        result.getFailureReport().getDetails().stream()
            .anyMatch(detail -> detail.contains(VIOLATIONS + "." + violator)),
        () -> result.getFailureReport().toString());
  }

  /// A rule that finds fault with everything would pass the test above.
  @TestFactory
  Stream<DynamicTest> shouldNotFindFaultWithWhatIsRight() {
    return new Rules(VIOLATIONS)
        .all().entrySet().stream()
            .map(
                rule ->
                    dynamicTest(
                        rule.getKey(),
                        () -> {
                          String report =
                              rule.getValue()
                                  .evaluate(FIXTURES)
                                  .getFailureReport()
                                  .toString()
                                  // Only the origin of a call is at fault.
                                  .replaceAll(" calls constructor .*", "");
                          for (String name :
                              new String[] {
                                "domain.engine.Engine",
                                "domain.engine.State",
                                "domain.Innocent",
                                "gateway.InnocentUseCase"
                              }) {
                            assertFalse(
                                report.contains("<" + VIOLATIONS + "." + name + ">")
                                    || report.contains("<" + VIOLATIONS + "." + name + "."),
                                report);
                          }
                        }));
  }
}
