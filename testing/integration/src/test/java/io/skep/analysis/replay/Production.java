package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.bpmn.ResourceReader_Factory;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.history.LocalHistory;
import io.skep.adapter.history.LocalHistory_Factory;
import io.skep.analysis.explain.InstanceExplanationsUseCase_Factory;
import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelPart;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceExplanations;
import io.skep.port.in.query.InstanceReplays;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.Request;
import io.skep.port.in.query.InstanceReplays.Result;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import io.skep.port.in.query.Queries;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.SystemTime;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// An engine with a real history, and the replays of a gateway on that history.
final class Production implements AutoCloseable, Queries {
  private static final ProcessReader BPMN = ResourceReader_Factory.newInstance();

  final AtomicInteger searches = new AtomicInteger();
  private final Map<String, ProcessModel> built = new ConcurrentHashMap<>();
  final ProcessReader reader =
      new ProcessReader() {
        @Override
        public Reading read(String name, byte[] content) {
          return Production.this.read(name, content);
        }

        @Override
        public ModelDescription describe(byte[] file) {
          boolean isBpmn = !built.containsKey(new String(file, UTF_8));
          return isBpmn ? BPMN.describe(file) : ProcessReader.super.describe(file);
        }

        // A generated model has no names.
        @Override
        public ModelDescription describe(String xml) {
          return built.containsKey(xml) ? null : BPMN.describe(xml);
        }

        @Override
        public List<ModelPart> parts(byte[] file) {
          return BPMN.parts(file);
        }

        @Override
        public Expression readExpression(String text) {
          return BPMN.readExpression(text);
        }
      };
  final Sandbox engine = new Sandbox(reader, EngineFixture.START_MS, 0);
  volatile long heapBytes = 740L << 20;
  volatile long usedHeapBytes;
  final AnalysisMemory memory =
      new AnalysisMemory(
          new HeapMemory() {
            @Override
            public long maxBytes() {
              return heapBytes;
            }

            @Override
            public long usedBytes() {
              return usedHeapBytes;
            }
          });
  private final ReplayThreads threads = new ReplayThreads(memory);
  final InstanceReplays replays = new InstanceReplaysUseCase(this, () -> reader, threads);

  /// The clock for the time limit of drafts.
  LongSupplier nanoTime = System::nanoTime;

  final Drafts drafts =
      new Drafts(this, () -> built.isEmpty() ? BPMN : reader, threads, () -> nanoTime.getAsLong());
  private final LocalHistory history;
  private long position;
  private volatile Map<Object, Object> remembered;
  private volatile boolean hidesCalledInstances;

  /// How far a test has moved the engine's clock. The history keeps the machine's time.
  long clockOffsetMs;

  /// False for the history that release 0.4 wrote.
  boolean recordsCauses = true;

  Consumer<Event> listener = _ -> {};

  /// The tenant whose instances are replayed; `null` for all.
  String tenantId;

  /// As if the caller could read DMN files, but not find the decisions in them.
  volatile boolean hidesDecisionDefinitions;

  /// As if release 0.4 had deployed the processes, and the cluster had run 0.5 since.
  volatile boolean showsVersionsOfRelease04;

  /// As if the history no longer had the published messages.
  volatile boolean hidesMessages;

  List<String> accepted = List.of();
  String workers = "{}";
  String mocks = "{}";
  List<InstanceReplays.Answer> answers = List.of();

  Production(Path directory) {
    var settings = new HistorySettings(true, directory, Duration.ofDays(36_500), 1_000_000);
    history = LocalHistory_Factory.newInstance(settings, new SystemTime(), BPMN);
    history.resume(1, 0, _ -> {});
    engine.onOutcome(this::index);
  }

  private ProcessReader.Reading read(String name, byte[] content) {
    ProcessModel model = built.get(new String(content, UTF_8));
    return model == null
        ? once(ByteBuffer.wrap(content), () -> BPMN.read(name, content))
        : new ProcessReader.Readable(List.of(model), List.of(), 1);
  }

  /// From now on, parses each file once and repeats no search of the same history. Another call
  /// forgets the results.
  void rememberResults() {
    remembered = new ConcurrentHashMap<>();
  }

  @SuppressWarnings("unchecked")
  private <T> T once(Object key, Supplier<T> work) {
    return remembered == null ? work.get() : (T) remembered.computeIfAbsent(key, _ -> work.get());
  }

  /// A file that is read as a model for which there is no BPMN.
  Resource file(ProcessModel model) {
    String content = "<model number='%d'/>".formatted(built.size());
    built.put(content, model);
    return file(model.bpmnProcessId() + ".bpmn", content);
  }

  static Resource file(String name, String content) {
    return new Resource(name, content.getBytes(UTF_8));
  }

  void deploy(Resource... files) {
    Answer answer = engine.deploy(List.of(files));
    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
  }

  Answer process(Command command) {
    return engine.process(command);
  }

  private void index(Outcome turn) {
    List<Event> events = List.copyOf(turn.events());
    events.forEach(listener);
    position += events.size() + 1;
    List<TurnCause> causes = recordsCauses ? List.copyOf(turn.causes()) : List.of();
    history.accept(
        1, position, engine.nowMs() - clockOffsetMs, Engine.LOGIC_VERSION, events, causes);
    history.awaitRoom(1);
  }

  /// As if the caller were not allowed to read them.
  void hideCalledInstances() {
    hidesCalledInstances = true;
  }

  /// Each input as its type and its variables, with single quotes.
  List<String> inputsOf(long key) {
    try (var share = memory.open()) {
      var searches = new HistoryReader(this, TenantScope.OFF, share);
      Past past =
          PastReader.whole(
                  searches, List.of(searches.one(Entity.PROCESS_INSTANCE, key)), share.part())
              .getFirst();
      var allowance = Allowance.fromNow(TenantScope.OFF.masked(), share);
      return Recording.of(past, new ModelLibrary(searches, reader), allowance, List.of(), null)
          .inputs()
          .all()
          .stream()
          .map(input -> (input.type() + " " + input.variables()).replace('"', '\''))
          .toList();
    }
  }

  CompletableFuture<ScenarioFile> save(long key) {
    return new InstanceScenariosUseCase(this, () -> reader, threads)
        .of(TenantScope.OFF, key)
        .toCompletableFuture();
  }

  InstanceExplanations explanations() {
    return InstanceExplanationsUseCase_Factory.newInstance(this, () -> reader, memory);
  }

  /// The groups of all pages.
  List<Group> replay(String processId, List<Long> keys, Resource... files) {
    return replay(processId, 0, keys, files);
  }

  List<Group> replay(String processId, long sinceMs, List<Long> keys, Resource... files) {
    return pages(processId, sinceMs, keys, files).stream()
        .flatMap(page -> page.groups().stream())
        .toList();
  }

  List<Result> pages(String processId, long sinceMs, List<Long> keys, Resource... files) {
    var pages = new ArrayList<Result>();
    String after = null;
    do {
      var request =
          new Request(
              List.of(files),
              EngineFixture.json(workers.replace('\'', '"')),
              EngineFixture.json(mocks.replace('\'', '"')),
              answers,
              processId,
              0,
              tenantId,
              sinceMs,
              Long.MAX_VALUE,
              keys,
              accepted,
              InstanceReplays.MAX_PAGE,
              after);
      Result page = replays.replay(TenantScope.OFF, request).toCompletableFuture().join();
      pages.add(page);
      after = page.endCursor();
    } while (after != null);
    return pages;
  }

  @Override
  public CompletionStage<Hits> search(TenantScope scope, Search search) {
    searches.incrementAndGet();
    if ((hidesDecisionDefinitions && search.entity() == Entity.DECISION_DEFINITION)
        || (hidesMessages && search.entity() == Entity.MESSAGE))
      return CompletableFuture.completedFuture(Hits.NONE);
    CompletionStage<Hits> found =
        once(List.of(position, search), () -> history.search(1, position, search));
    if (showsVersionsOfRelease04 && search.entity() == Entity.PROCESS_DEFINITION)
      return found.thenApply(Production::ofRelease04);
    return hidesCalledInstances && search.entity() == Entity.PROCESS_INSTANCE
        ? found.thenApply(Production::withoutCalled)
        : found;
  }

  private static Hits ofRelease04(Hits found) {
    var hits = new ArrayList<Hit>();
    for (Hit hit : found.hits()) {
      var values = new ArrayList<>(hit.values());
      values.set(ProcessDefinitionFields.RULES.index(), "0.5");
      values.set(ProcessDefinitionFields.DEPLOYMENT_KEY.index(), null);
      hits.add(new Hit(hit.id(), values));
    }
    return new Hits(hits, found.total(), false);
  }

  private static Hits withoutCalled(Hits found) {
    List<Hit> roots =
        found.hits().stream()
            .filter(
                hit ->
                    HistoryReader.number(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY, hit)
                        <= 0)
            .toList();
    return new Hits(roots, roots.size(), false);
  }

  @Override
  public CompletionStage<Hit> one(TenantScope scope, Entity entity, Object key) {
    return search(scope, Search.one(entity, key)).thenApply(found -> found.hits().getFirst());
  }

  @Override
  public CompletionStage<List<Hit>> all(
      TenantScope scope, Entity entity, Condition condition, boolean whole) {
    throw new UnsupportedOperationException("A replay must not read without a limit");
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(TenantScope scope, Tally tally) {
    throw new UnsupportedOperationException("A replay counts nothing");
  }

  @Override
  public void close() {
    history.stop();
  }
}
