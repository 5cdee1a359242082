package io.skep.bootstrap.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The boundaries of the house, for the packages below a root. Tests hold the project to them, and
/// fixtures below another root show that each of them bites.
record Rules(String root) {

  /// Which library types may appear where, by package. Everything else of ours must do without.
  private static final Map<String, String[]> LIBRARIES = new LinkedHashMap<>();

  static {
    LIBRARIES.put("io.grpc..", new String[] {"adapter.grpc..", "adapter.tracing..", "load.."});
    // The gRPC server is one of Netty's, and is told which event loops to take.
    LIBRARIES.put(
        "io.netty..",
        new String[] {
          "adapter.grpc..", "adapter.sbe..", "adapter.http..", "adapter.rest..", "http..", "load.."
        });
    LIBRARIES.put(
        "com.google.protobuf..", new String[] {"adapter.grpc..", "adapter.tracing..", "load.."});
    LIBRARIES.put("io.camunda.zeebe.gateway.protocol..", new String[] {"adapter.grpc..", "load.."});
    LIBRARIES.put("org.HdrHistogram..", new String[] {"load.."});
    LIBRARIES.put("org.apache.ratis..", new String[] {"adapter.raft.."});
    LIBRARIES.put("org.agrona.concurrent..", new String[] {"adapter.sbe.."});
    // The exporter API hands a registry of meters to exporters.
    LIBRARIES.put("io.micrometer..", new String[] {"adapter.export..", "adapter.http.."});
    LIBRARIES.put("io.camunda.zeebe.exporter..", new String[] {"adapter.export.."});
    LIBRARIES.put("io.prometheus..", new String[] {"adapter.http.."});
    LIBRARIES.put("io.camunda.zeebe.model..", new String[] {"adapter.bpmn.."});
    LIBRARIES.put("org.camunda..", new String[] {"adapter.bpmn.."});
    LIBRARIES.put("scala..", new String[] {"adapter.bpmn.."});
    LIBRARIES.put("java.sql..", new String[] {"adapter.history.."});
    LIBRARIES.put("com.github.luben..", new String[] {"adapter.history.."});
    LIBRARIES.put("org.sqlite..", new String[] {"adapter.history.."});
    LIBRARIES.put("com.zaxxer..", new String[] {"adapter.history.."});
    LIBRARIES.put("org.postgresql..", new String[] {"adapter.history.."});
    LIBRARIES.put(
        "software.amazon..", new String[] {"adapter.backup..", "adapter.connector.agent.."});
    LIBRARIES.put("com.nimbusds..", new String[] {"adapter.access..", "adapter.connector.."});
    LIBRARIES.put("org.apache.hc..", new String[] {"adapter.connector.."});
    LIBRARIES.put("jakarta.mail..", new String[] {"adapter.connector.email.."});
    LIBRARIES.put("jakarta.activation..", new String[] {"adapter.connector.email.."});
    LIBRARIES.put("org.eclipse.angus..", new String[] {"adapter.connector.email.."});
    LIBRARIES.put(
        "io.modelcontextprotocol..",
        new String[] {"adapter.rest.mcp..", "adapter.connector.mcp.."});
    LIBRARIES.put("reactor..", new String[] {"adapter.rest.mcp..", "adapter.connector.mcp.."});
    LIBRARIES.put("io.opentelemetry..", new String[] {"adapter.tracing.."});
    LIBRARIES.put(
        "org.snakeyaml..",
        new String[] {
          "adapter.config..",
          "adapter.rest.strict..",
          "devtools.scenario..",
          "converter.application.."
        });
  }

  private String in(String packages) {
    return root + "." + packages;
  }

  /// The domain, and the parts of `analysis` that only run the engine in memory.
  String[] deterministic() {
    return new String[] {
      in("domain.."),
      in("analysis.check.."),
      in("analysis.scenario.."),
      in("analysis.sandbox.."),
      in("analysis.form..")
    };
  }

  /// What the engine decides must follow from what it is given.
  ArchRule domainDependsOnNothing() {
    return classes()
        .that()
        .resideInAPackage(in("domain.."))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                in("domain.."),
                "java.lang..",
                "java.util..",
                "java.time..",
                "java.math..",
                // UTF-8 by name.
                "java.nio.charset",
                // ADR 0023
                "org.agrona.collections",
                "org.jspecify.annotations"));
  }

  ArchRule domainHasNoClockAndNoChance() {
    DescribedPredicate<JavaClass> forbidden =
        assignableTo(Thread.class)
            .or(assignableTo(java.time.Clock.class))
            .or(assignableTo(java.util.Random.class))
            .or(resideInAnyPackage("java.util.concurrent.."))
            .as("threads, clocks, java.util.Random or java.util.concurrent");
    DescribedPredicate<JavaCall<?>> now =
        target(name("now")).and(target(owner(resideInAnyPackage("java.time.."))));
    DescribedPredicate<JavaCall<?>> time =
        target(nameMatching("currentTimeMillis|nanoTime"))
            .and(target(owner(assignableTo(System.class))));
    DescribedPredicate<JavaCall<?>> chance =
        target(nameMatching("random|randomUUID|identityHashCode|shuffle"))
            .and(target(owner(resideInAnyPackage("java.."))));
    return noClasses()
        .that()
        .resideInAnyPackage(deterministic())
        .should()
        .dependOnClassesThat(forbidden)
        .orShould()
        .callMethodWhere(now.or(time).or(chance).as("it tells the time or throws dice"))
        .orShould()
        .callConstructor(java.util.SplittableRandom.class);
  }

  /// The configuration builds the settings of the other adapters, so it may use their values.
  ArchRule adaptersDoNotKnowEachOther() {
    return slices()
        .matching(in("adapter.(*).."))
        .should()
        .notDependOnEachOther()
        .ignoreDependency(
            resideInAnyPackage(in("adapter.config..")),
            JavaClass.Predicates.RECORDS.or(JavaClass.Predicates.ENUMS));
  }

  ArchRule onlyBootstrapKnowsAdapters() {
    return noClasses()
        .that(resideOutsideOfPackages(in("adapter.."), in("bootstrap..")))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(in("adapter.."), in("bootstrap.."));
  }

  /// It serves whatever it is given. Of the domain it has JSON and limits.
  ArchRule httpServerKnowsNoPorts() {
    return noClasses()
        .that()
        .resideInAPackage(in("http.."))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(in("port.."), in("domain.engine.."));
  }

  ArchRule adaptersDoNotKnowBootstrap() {
    return noClasses()
        .that()
        .resideInAPackage(in("adapter.."))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(in("bootstrap.."));
  }

  /// It is a client: what it measures must not be able to tell it anything but by the protocol.
  ArchRule loadGeneratorKnowsNothingOfTheRest() {
    return noClasses()
        .that()
        .resideInAPackage(in("load.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                in("domain.."),
                in("port.."),
                in("gateway.."),
                in("partition.."),
                in("adapter.."),
                in("bootstrap..")));
  }

  ArchRule onlyBootstrapKnowsTheLoadGenerator() {
    return noClasses()
        .that(resideOutsideOfPackages(in("load.."), in("bootstrap..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(in("load.."));
  }

  ArchRule portsOutDependOnDomainOnly() {
    return classes()
        .that()
        .resideInAPackage(in("port.out.."))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(in("port.out.."), in("domain.."), "java..", "org.jspecify.."));
  }

  ArchRule portsInDependOnPortsOutAndDomainOnly() {
    return classes()
        .that()
        .resideInAPackage(in("port.in.."))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                in("port.in.."), in("port.out.."), in("domain.."), "java..", "org.jspecify.."));
  }

  /// What is behind the ports talks to the world by ports alone.
  ArchRule useCasesDependOnPortsAndDomainOnly() {
    return classes()
        .that(resideInAnyPackage(in("gateway.."), in("partition.."), in("analysis..")))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                in("analysis.."),
                in("policy.."),
                in("threads.."),
                in("crypto.digest.."),
                in("gateway.."),
                in("partition.."),
                in("port.."),
                in("domain.."),
                "java..",
                "org.jspecify..",
                "jakarta.inject..",
                "dagger..",
                "javax.annotation.processing.."));
  }

  /// They run in different processes, and meet at a port.
  ArchRule gatewayAndPartitionDoNotKnowEachOther() {
    return slices().matching(in("(gateway|partition|analysis)..")).should().notDependOnEachOther();
  }

  ArchRule partitionHasNoCycles() {
    return hasNoCycles("partition");
  }

  ArchRule gatewayHasNoCycles() {
    return hasNoCycles("gateway");
  }

  ArchRule commandLineHasNoCycles() {
    return hasNoCycles("cli");
  }

  ArchRule raftHasNoCycles() {
    return hasNoCycles("adapter.raft");
  }

  /// It is a client of the REST API, as users' programs are.
  ArchRule commandLineKnowsNothingOfTheRest() {
    return noClasses()
        .that()
        .resideInAPackage(in("cli.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..")
                .and(
                    not(
                        resideInAnyPackage(
                            in("cli.."), in("api.."), in("mover.."), in("converter..")))));
  }

  /// They run the engine in memory, and get the model languages from `bootstrap`. `skep dev`
  /// implements the port of its folder.
  ArchRule devtoolsKnowOnlyDomainAndCommandLine() {
    return noClasses()
        .that()
        .resideInAPackage(in("devtools.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..")
                .and(resideOutsideOfPackages(deterministic()))
                .and(
                    resideOutsideOfPackages(
                        in("devtools.."), in("cli.."), in("api.."), in("port.in.dev.."))));
  }

  /// Commands read responses through the records that are generated from `openapi.yaml`, so a
  /// renamed field fails the compilation. Responses have the type `JsonNode`; a request that a
  /// command builds is an `ObjectNode`, and `FilterReading` describes such a request. `connection`
  /// reads the responses of identity providers and of servers that are not Skep.
  ArchRule commandsReadNoFieldByName() {
    return noClasses()
        .that()
        .resideInAPackage(in("cli.."))
        .and()
        .resideOutsideOfPackage(in("cli.connection.."))
        .and()
        .doNotHaveSimpleName("FilterReading")
        .should()
        .accessTargetWhere(readsByName());
  }

  /// The same for the mover. Exempt is what `openapi.yaml` does not describe: other engines, the
  /// instance format, and the mover's own files.
  ArchRule moverReadsNoFieldByName() {
    return noClasses()
        .that()
        .resideInAnyPackage(in("mover"), in("mover.deploy.."), in("mover.skep.."))
        .and(not(nameMatching(".*\\.(Comparison|Renaming|Handover|Contents)")))
        .should()
        .accessTargetWhere(readsByName());
  }

  private static DescribedPredicate<JavaAccess<?>> readsByName() {
    return DescribedPredicate.describe(
        "a JSON field is read by its name",
        access ->
            access.getTargetOwner().isEquivalentTo(JsonNode.class)
                && access.getName().matches("path|get|at|has.*|find.*|optional|required.*|with.*")
                && access.getTarget() instanceof CodeUnitAccessTarget method
                && method.getRawParameterTypes().stream()
                    .anyMatch(type -> type.isEquivalentTo(String.class)));
  }

  /// It reads and writes by the public APIs, so it works with a cluster of another version.
  ArchRule moverKnowsNothingOfTheRest() {
    return noClasses()
        .that()
        .resideInAPackage(in("mover.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..")
                .and(not(resideInAnyPackage(in("api.."), in("mover.."), in("converter..")))));
  }

  ArchRule apiClientKnowsNothingOfTheRest() {
    return noClasses()
        .that()
        .resideInAPackage(in("api.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..").and(not(resideInAnyPackage(in("api..")))));
  }

  /// Credentials, retries and timeouts are implemented once, in `clients/api`.
  ArchRule commandLineAndMoverShareOneClient() {
    return noClasses()
        .that()
        .resideInAnyPackage(in("cli.."), in("mover.."))
        .should()
        .dependOnClassesThat(
            assignableTo(java.net.http.HttpClient.class)
                .or(assignableTo(java.net.URLConnection.class))
                .or(assignableTo(java.net.Socket.class)));
  }

  /// A broker loads none of its classes.
  ArchRule onlyTheCommandLineKnowsTheMover() {
    return noClasses()
        .that(resideOutsideOfPackages(in("mover.."), in("cli..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(in("mover.."));
  }

  /// Files in, files out: whether they deploy is asked of a check that it is given.
  ArchRule converterKnowsNothingOfTheRest() {
    return noClasses()
        .that()
        .resideInAPackage(in("converter.."))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(root + "..").and(not(resideInAnyPackage(in("converter..")))));
  }

  /// A connector with a client of its own would call hosts that are not on the list.
  ArchRule onlyTheGuardConnects() {
    return noClasses()
        .that()
        .resideInAPackage(in("adapter.connector.."))
        .and(resideOutsideOfPackages(in("adapter.connector.http")))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("org.apache.hc.client5.http.impl..", "java.net.http..")
                .or(assignableTo(java.net.Socket.class))
                .or(assignableTo(java.net.URL.class))
                .or(assignableTo(java.net.URLConnection.class)));
  }

  /// Each package is a slice, the module's root package too.
  private ArchRule hasNoCycles(String module) {
    return slices().assignedFrom(new PackagesOf(in(module))).should().beFreeOfCycles();
  }

  private record PackagesOf(String module) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName();
      return (name + ".").startsWith(module + ".")
          ? SliceIdentifier.of(name)
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the packages of " + module;
    }
  }

  ArchRule onlyBootstrapKnowsUseCases() {
    return noClasses()
        .that(resideOutsideOfPackages(in("gateway.."), in("partition.."), in("bootstrap..")))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(in("gateway.."), in("partition.."));
  }

  /// What a use case is made of is nobody's business but Dagger's.
  ArchRule useCasesAreHidden() {
    return classes()
        .that(resideInAnyPackage(in("gateway.."), in("partition.."), in("analysis..")))
        .and()
        .haveSimpleNameEndingWith("UseCase")
        .should()
        .bePackagePrivate();
  }

  /// A concept never calls another's decisions: it says `turn.then(command)`. Only the engine calls
  /// a decider's `process`. Any other method that runs a command stays within its concept.
  ArchRule onlyTheEngineCallsDeciders() {
    return noClasses()
        .that()
        .doNotHaveFullyQualifiedName(in("domain.engine.Engine"))
        .and()
        .doNotHaveFullyQualifiedName(in("domain.engine.Deciders"))
        .and()
        .doNotHaveFullyQualifiedName(in("analysis.sandbox.Sandbox"))
        .and(resideInAnyPackage(deterministic()))
        .should()
        .accessTargetWhere(DescribedPredicate.describe("it runs a command", this::runsCommand));
  }

  private boolean runsCommand(JavaAccess<?> access) {
    if (!(access.getTarget() instanceof CodeUnitAccessTarget method)) return false;
    if (!access.getTargetOwner().getPackageName().startsWith(in("domain.engine"))) return false;
    String command = in("domain.engine.Command");
    List<JavaClass> parameters = method.getRawParameterTypes();
    List<JavaClass> commands =
        parameters.stream().filter(type -> type.isAssignableTo(command)).toList();
    if (method.getName().equals("process")) return !commands.isEmpty();
    // A method that takes any command only passes it on, as the outbox does.
    return commands.stream().anyMatch(type -> !type.getName().equals(command))
        && parameters.stream().anyMatch(type -> type.getName().equals(in("domain.engine.Turn")))
        && !method.getName().equals("<init>")
        && method.getRawReturnType().isEquivalentTo(void.class)
        && !conceptOf(access.getOriginOwner()).equals(conceptOf(access.getTargetOwner()));
  }

  /// The package directly below a layer of the engine, such as `process.job`.
  private static String conceptOf(JavaClass type) {
    return type.getPackageName().replaceFirst("(\\.engine\\.\\w+\\.\\w+)\\..*", "$1");
  }

  /// Each layer knows only those below it. The engine's root package, with the sealed roots, the
  /// state and the turn, assembles all of them.
  ArchRule engineIsLayered() {
    List<String> layers = List.of("kernel", "process", "operation", "admin");
    String[] all =
        layers.stream().map(name -> in("domain.engine." + name + "..")).toArray(String[]::new);
    var rules = new ArrayList<ArchRule>();
    for (int i = 0; i < all.length - 1; i++)
      rules.add(
          noClasses()
              .that()
              .resideInAPackage(all[i])
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(Arrays.copyOfRange(all, i + 1, all.length)));
    rules.add(
        classes()
            .that()
            .resideInAPackage(in("domain.engine.*.."))
            .should()
            .resideInAnyPackage(all));
    return CompositeArchRule.of(rules);
  }

  /// State changes only by events, and all of them go through one place.
  ArchRule onlyTheStateAppliesEvents() {
    DescribedPredicate<JavaCall<?>> apply =
        target(name("apply"))
            .and(target(owner(resideInAnyPackage(in("domain.engine..")))))
            .and(
                target(
                    owner(
                        DescribedPredicate.describe(
                            "is a table",
                            (JavaClass type) -> type.getSimpleName().endsWith("Table")))));
    return noClasses()
        .that()
        .doNotHaveFullyQualifiedName(in("domain.engine.State"))
        .should()
        .callMethodWhere(apply);
  }

  /// Each of these packages knows only those before it, so there is no cycle among them.
  ArchRule domainIsLayered() {
    List<String> layers = List.of("encoding", "cluster", "engine", "view", "search", "protocol");
    var rules = new ArrayList<ArchRule>();
    for (int i = 0; i < layers.size() - 1; i++) {
      String[] above =
          layers.stream()
              .skip(i + 1L)
              .map(name -> in("domain." + name + ".."))
              .toArray(String[]::new);
      // Commands and answers extend these two.
      String roots =
          layers.get(i).equals("engine") ? ".*\\.protocol\\.Partition(Request|Response)" : "";
      rules.add(
          noClasses()
              .that()
              .resideInAPackage(in("domain." + layers.get(i) + ".."))
              .should()
              .dependOnClassesThat(resideInAnyPackage(above).and(not(nameMatching(roots))))
              .allowEmptyShould(true));
    }
    return CompositeArchRule.of(rules);
  }

  /// A library may be exchanged where one adapter knows it, and nowhere else.
  Map<String, ArchRule> librariesStayInTheirAdapters() {
    var rules = new LinkedHashMap<String, ArchRule>();
    LIBRARIES.forEach(
        (library, homes) -> {
          String[] allowed = new String[homes.length];
          for (int i = 0; i < homes.length; i++) allowed[i] = in(homes[i]);
          rules.put(
              library,
              noClasses()
                  .that()
                  .resideInAPackage(root + "..")
                  .and(resideOutsideOfPackages(allowed))
                  // Generated; it names what modules hand to each other.
                  .and(not(nameMatching(".*\\.bootstrap\\.Dagger.*")))
                  .and(mayDependOn(library))
                  .should()
                  .dependOnClassesThat()
                  .resideInAPackage(library)
                  .allowEmptyShould(true)
                  .as(library + " appears in " + String.join(", ", allowed) + " only"));
        });
    return rules;
  }

  /// Only saves time: ArchUnit builds a message for every dependency that a condition looks at.
  private static DescribedPredicate<JavaClass> mayDependOn(String library) {
    String prefix = library.substring(0, library.indexOf(".."));
    return DescribedPredicate.describe(
        "may depend on " + library,
        type ->
            type.getDirectDependenciesFromSelf().stream()
                .anyMatch(one -> one.getTargetClass().getPackageName().startsWith(prefix)));
  }

  Map<String, ArchRule> all() {
    var rules = new LinkedHashMap<String, ArchRule>();
    rules.put("domainDependsOnNothing", domainDependsOnNothing());
    rules.put("domainHasNoClockAndNoChance", domainHasNoClockAndNoChance());
    rules.put("domainIsLayered", domainIsLayered());
    rules.put("engineIsLayered", engineIsLayered());
    rules.put("adaptersDoNotKnowEachOther", adaptersDoNotKnowEachOther());
    rules.put("onlyBootstrapKnowsAdapters", onlyBootstrapKnowsAdapters());
    rules.put("httpServerKnowsNoPorts", httpServerKnowsNoPorts());
    rules.put("adaptersDoNotKnowBootstrap", adaptersDoNotKnowBootstrap());
    rules.put("loadGeneratorKnowsNothingOfTheRest", loadGeneratorKnowsNothingOfTheRest());
    rules.put("onlyBootstrapKnowsTheLoadGenerator", onlyBootstrapKnowsTheLoadGenerator());
    rules.put("portsOutDependOnDomainOnly", portsOutDependOnDomainOnly());
    rules.put("portsInDependOnPortsOutAndDomainOnly", portsInDependOnPortsOutAndDomainOnly());
    rules.put("useCasesDependOnPortsAndDomainOnly", useCasesDependOnPortsAndDomainOnly());
    rules.put("gatewayAndPartitionDoNotKnowEachOther", gatewayAndPartitionDoNotKnowEachOther());
    rules.put("onlyBootstrapKnowsUseCases", onlyBootstrapKnowsUseCases());
    rules.put("onlyTheGuardConnects", onlyTheGuardConnects());
    rules.put("onlyKnownClientsConnect", OutgoingRules.onlyKnownClientsConnect(root));
    rules.put("raftHasNoCycles", raftHasNoCycles());
    rules.put("commandLineHasNoCycles", commandLineHasNoCycles());
    rules.put("commandLineKnowsNothingOfTheRest", commandLineKnowsNothingOfTheRest());
    rules.put("devtoolsKnowOnlyDomainAndCommandLine", devtoolsKnowOnlyDomainAndCommandLine());
    rules.put("commandsReadNoFieldByName", commandsReadNoFieldByName());
    rules.put("moverKnowsNothingOfTheRest", moverKnowsNothingOfTheRest());
    rules.put("moverReadsNoFieldByName", moverReadsNoFieldByName());
    rules.put("apiClientKnowsNothingOfTheRest", apiClientKnowsNothingOfTheRest());
    rules.put("commandLineAndMoverShareOneClient", commandLineAndMoverShareOneClient());
    rules.put("onlyTheCommandLineKnowsTheMover", onlyTheCommandLineKnowsTheMover());
    rules.put("converterKnowsNothingOfTheRest", converterKnowsNothingOfTheRest());
    rules.put("partitionHasNoCycles", partitionHasNoCycles());
    rules.put("gatewayHasNoCycles", gatewayHasNoCycles());
    rules.put("restHasNoCycles", hasNoCycles("adapter.rest"));
    rules.put("connectorsHaveNoCycles", hasNoCycles("adapter.connector"));
    rules.put("analysisHasNoCycles", hasNoCycles("analysis"));
    rules.putAll(new ModuleRules(root, deterministic()).all());
    rules.put("onlyCodecsNameEnvelopes", EnvelopeRules.onlyCodecsNameEnvelopes(root));
    rules.put("onlyTheEngineKnowsEarlierLogic", ReplayRules.onlyTheEngineKnowsEarlierLogic(root));
    rules.put("useCasesAreHidden", useCasesAreHidden());
    rules.put("onlyTheEngineCallsDeciders", onlyTheEngineCallsDeciders());
    rules.put("onlyTheStateAppliesEvents", onlyTheStateAppliesEvents());
    librariesStayInTheirAdapters()
        .forEach((library, rule) -> rules.put("library " + library, rule));
    return rules;
  }
}
