package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.run.RunCatalog;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.expression.StaticText;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.harness.Await;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// A test partition with two histories: one that packs instances and closes segments, and one that
/// has only runs.
final class SegmentedFixture implements AutoCloseable {
  /// The last logic version that does not pack instances.
  static final int ROWS_LOGIC = Replayed.UNPACKED_HISTORY.replacedInLogic() - 1;

  final HistoryFixture segmented;
  final LocalHistory single;
  final EngineFixture engine;
  final List<Turn> log = new ArrayList<>();
  private final HistorySettings settings;
  private final LocalRetention ofSingle;

  SegmentedFixture(Path directory) {
    this(directory, Duration.ofDays(36_500), Long.MAX_VALUE);
  }

  SegmentedFixture(Path directory, Duration keepFor, long keepInstances) {
    this(directory, keepFor, keepInstances, true);
  }

  /// @param isPacking `false` for a cluster with a broker of release 0.4, until [#upgrade]
  SegmentedFixture(Path directory, Duration keepFor, long keepInstances, boolean isPacking) {
    settings = new HistorySettings(true, directory.resolve("own"), keepFor, keepInstances);
    var other = new HistorySettings(true, directory.resolve("single"), keepFor, keepInstances);
    segmented = new HistoryFixture(settings);
    if (!isPacking) segmented.newestLogic = ROWS_LOGIC;
    single = HistoryFixture.open(other);
    ofSingle = new LocalRetention(other, single);
    engine = segmented.engine;
    segmented.onTurn(
        step -> {
          log.add(
              new Turn(
                  position(),
                  engine.nowMs(),
                  Math.min(segmented.newestLogic, step.logicVersion()),
                  step.events(),
                  step.causes(),
                  null,
                  null));
          List<Event> events =
              step.events().stream()
                  .filter(event -> !(event instanceof HistoryEvent.SegmentClosed))
                  .toList();
          single.accept(1, position(), engine.nowMs(), ROWS_LOGIC, events, step.causes());
        });
    engine.deploy(engine.file("rules.dmn", decisions("rules", "pick")));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.deploy(
        ModelBuilder.process("root").start("start").call("call", "order").task("ship").end("end"));
    engine.deploy(
        ModelBuilder.process("review")
            .start("start")
            .userTask("approve", TasksTest.ANYBODY)
            .waitFor("paid", Events.message("payment", "id"))
            .decision("decide", "pick", StaticText.string(""), "choice")
            .end("end"));
  }

  long position() {
    return segmented.position();
  }

  LocalHistory history() {
    return segmented.history();
  }

  /// Runs an instance to its end, and lets a second pass.
  long complete(String text) {
    long key = engine.create("order", "{\"text\":\"%s\"}".formatted(text));
    engine.work("pay");
    engine.pass(Duration.ofSeconds(1));
    return key;
  }

  /// Starts an instance with a user task, a message and a decision, and takes it to the decision.
  long review(String id) {
    int from = log.size();
    long key = engine.create("review", "{\"id\":\"%s\"}".formatted(id));
    long task =
        log.subList(from, log.size()).stream()
            .flatMap(turn -> turn.events().stream())
            .filter(UserTaskEvent.class::isInstance)
            .findFirst()
            .orElseThrow()
            .key();
    engine.process(AuditLogTest.byAda(new CompleteUserTask(task, json("{\"a\":4}"), "")));
    engine.publish("payment", id, "{}");
    return key;
  }

  void closeSegment() {
    engine.pass(Duration.ofMillis(1));
    engine.process(new HistoryCommand.CloseHistorySegment(engine.nowMs()));
  }

  void upgrade() {
    segmented.newestLogic = Engine.LOGIC_VERSION;
  }

  /// Packs the instances that have ended into a block of the live file.
  void pack() {
    engine.process(new HistoryCommand.CloseHistorySegment(1));
  }

  void inBatch(BatchType type, long key) {
    var items = List.of(new BatchItem(key, key));
    engine.process(
        AuditLogTest.byAda(new BatchCommand.CreateBatch(1, 0, BatchWork.of(type), items)));
    engine.process(new BatchCommand.ContinueBatches());
  }

  /// Expires what is due, which must be the same in both histories.
  void expire() {
    Expiry due = segmented.dueAt(engine.nowMs());
    search(single, position(), Search.one(Entity.JOB, 1L));
    assertEquals(await(ofSingle.due(1, 0, engine.nowMs())).expiry(), due);
    if (!due.isEmpty()) engine.process(new HistoryCommand.ExpireHistory(due));
  }

  void restart() {
    segmented.restart();
    history().accept(1, position(), engine.nowMs(), List.of());
  }

  /// Opens the files of a history, and gives it the turns that they lack.
  LocalHistory resumed(LocalHistory history) {
    return resumed(history, _ -> {});
  }

  LocalHistory resumed(LocalHistory history, Consumer<HistoryException> failed) {
    Stored stored = await(history.inspect(1));
    assertEquals(List.of(), stored.lostSegments());
    history.resume(1, stored.position(), failed);
    for (Turn turn : log)
      if (turn.position() > stored.position())
        history.accept(
            1, turn.position(), turn.timeMs(), turn.logicVersion(), turn.events(), turn.causes());
    return history;
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /// Leaves out the logic version of causes, in which the two histories differ.
  static Hits search(LocalHistory history, long position, Search search) {
    return withoutLogic(search, await(history.search(1, position, search)));
  }

  static Hits withoutLogic(Search search, Hits hits) {
    if (search.entity() != Entity.CAUSE) return hits;
    var causes = new ArrayList<Hit>();
    for (Hit cause : hits.hits()) {
      var values = new ArrayList<>(cause.values());
      values.set(CauseFields.LOGIC_VERSION.index(), null);
      causes.add(new Hit(cause.id(), values));
    }
    return new Hits(causes, hits.total(), hits.isTotalOpen(), hits.isCut());
  }

  static Search all(Entity entity) {
    return new Search(entity, Condition.ALWAYS, List.of(), Page.first(10_000), true);
  }

  /// Asserts that a history has the same items as the one in a single file.
  void assertSameItems(LocalHistory history) {
    for (Entity entity : Entity.values())
      assertEquals(
          search(single, position(), all(entity)),
          search(history, position(), all(entity)),
          entity::name);
  }

  static List<Segment> catalog(Database database) throws Exception {
    try (Connection connection = database.openAlone()) {
      return new SegmentCatalog(connection).all();
    }
  }

  /// The names of the files of the runs.
  static Set<String> runs(Database database) throws Exception {
    try (Connection connection = database.openAlone()) {
      return new RunCatalog(connection).files().keySet();
    }
  }

  /// Reads what a history has now.
  static <T> T read(Database database, Reading<T> reading) throws Exception {
    try (var _ = database.segments().hold();
        Connection connection = database.openAlone();
        Contents contents = Contents.read(connection, database)) {
      return reading.read(contents);
    }
  }

  @FunctionalInterface
  interface Reading<T> {
    T read(Contents contents) throws Exception;
  }

  /// The number of an entity's items that are in no block and no segment.
  static long unpacked(Database database, Entity entity) throws Exception {
    return read(
        database,
        contents ->
            new OpenSearch(contents.live(), contents.open()).count(entity, Condition.ALWAYS));
  }

  static long number(Database database, String query) throws Exception {
    try (Connection connection = database.openAlone()) {
      return Statements.number(connection, query);
    }
  }

  /// Waits until a history's files no longer change.
  ///
  /// @return the names of its segments
  List<String> settle(LocalHistory history) {
    Database database = history.database(1);
    return Await.within(Duration.ofMinutes(2))
        .every(10)
        .value(
            () -> {
              // Has the writer take its next step at once.
              assertTrue(history.secure(1, position()));
              boolean isPacking =
                  number(database, "SELECT count(*) FROM progress WHERE id = 9") == 1;
              Set<String> runs = runs(database);
              List<Segment> all = catalog(database);
              List<String> names =
                  database.segments().names().stream()
                      .filter(name -> !runs.contains(name))
                      .toList();
              boolean isSettled =
                  all.stream()
                          .allMatch(
                              each ->
                                  each.isClosed()
                                      && !(isPacking && each.isUnconverted())
                                      && each.visible() > 0
                                      && each.staleBefore() <= each.firstHidden())
                      && all.stream().map(Segment::file).sorted().toList().equals(names)
                      && number(database, "SELECT count(*) FROM sqlite_master WHERE name = 'job'")
                          == 0
                      && !history.keptDeleted(1, position()).contains("the history's file");
              return isSettled ? Optional.of(names) : Optional.<List<String>>empty();
            },
            Optional::isPresent,
            _ -> "the segments to settle")
        .orElseThrow();
  }

  List<String> settle() {
    return settle(history());
  }

  @Override
  public void close() {
    segmented.close();
    single.stop();
  }
}
