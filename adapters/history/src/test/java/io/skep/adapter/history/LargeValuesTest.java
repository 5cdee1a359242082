package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static io.skep.adapter.history.SegmentedFixture.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.expression.StaticText;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.harness.FileText;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryFeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sharing large values changes no answer, and keeps nothing that was deleted.
@Timeout(120)
@Tag("slow")
class LargeValuesTest {
  private static final int SHARING = Replayed.UNPACKED_HISTORY.replacedInLogic();
  private static final List<Entity> WITH_VALUES = List.of(Entity.VARIABLE, Entity.VARIABLE_VALUE);

  @TempDir private Path directory;
  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);
  private final String hint = "repeat with -Dseed=" + seed;
  private final List<LocalHistory> replicas = new ArrayList<>();
  private SegmentedFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new SegmentedFixture(directory);
    engine = fixture.engine;
    engine.deploy(
        ModelBuilder.process("caller")
            .start("start")
            .call("call", StaticText.string("order"), true, false)
            .end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
    replicas.forEach(LocalHistory::stop);
  }

  /// A history that has indexed a log, in transactions of random length.
  ///
  /// @param upgradeAt the index of the first turn whose logic version shares values
  private LocalHistory replica(List<Turn> log, int upgradeAt, int turnsPerWrite) {
    Path own = directory.resolve("replica-" + replicas.size());
    LocalHistory replica =
        HistoryFixture.open(new HistorySettings(true, own, Duration.ofDays(36_500), 1_000));
    replicas.add(replica);
    for (int i = 0; i < log.size(); i++) {
      Turn turn = log.get(i);
      int logic = i < upgradeAt ? SHARING - 1 : SHARING;
      // Without causes, because they would add fields to the later version only.
      replica.accept(1, turn.position(), turn.timeMs(), logic, turn.events(), List.of());
      if (random.nextInt(turnsPerWrite) == 0 || i == log.size() - 1)
        search(replica, turn.position(), Search.one(Entity.JOB, 1L));
    }
    return replica;
  }

  private LocalHistory asRows(LocalHistory history) throws Exception {
    Path own = directory.resolve("replica-" + replicas.size());
    try (HistoryFeed.Copy copy = history.copy(1)) {
      copy.writeTo(own.resolve("partition-1.db"));
    }
    EarlierRelease.downgrade(new Database(own.resolve("partition-1.db")));
    replicas.add(
        new LocalHistory(
            new HistorySettings(true, own, Duration.ofDays(36_500), 1_000),
            new SystemTime(),
            DescribedFiles.READER));
    return replicas.getLast();
  }

  private static String order(int state, int lines) {
    return "{\"state\":%d,\"lines\":\"%s\",\"last\":%d}"
        .formatted(state, "läne😀 ".repeat(lines), lines);
  }

  private String anyOrder() {
    return order(random.nextInt(3), List.of(1, 69, 70, 200, 201, 1_500).get(random.nextInt(6)));
  }

  private long calledBy(long root) {
    var called = ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.equalTo(root);
    return (long)
        fixture.segmented.all(Entity.PROCESS_INSTANCE, called).getFirst().get("processInstanceKey");
  }

  private void runFamilies(int count) {
    for (int family = 0; family < count; family++) {
      long root =
          engine.create("root", "{\"order\":%s,\"copy\":%s}".formatted(order(0, 200), anyOrder()));
      long called = calledBy(root);
      for (int i = 0; i < 12; i++)
        engine.setVariables(
            i % 3 == 0 ? root : called,
            "{\"order\":%s}".formatted(i < 6 ? order(i, 200) : anyOrder()));
      engine.work("pay", "ship");
      engine.pass(Duration.ofSeconds(1));
    }
  }

  private static long number(LocalHistory history, String query) throws Exception {
    try (Connection connection = history.database(1).openForReading()) {
      return Statements.number(connection, query);
    }
  }

  private static List<Condition> conditions(Field value) {
    var all = new ArrayList<>(List.of(Condition.ALWAYS));
    for (Operator operator : List.of(Operator.EQUAL, Operator.NOT_EQUAL, Operator.GREATER))
      all.add(Condition.compare(value, operator, order(1, 200)));
    all.add(Condition.compare(value, Operator.LIKE, "*\"last\":200}"));
    all.add(Condition.compare(value, Operator.LIKE, "*:2,*ä?e*😀*:2*"));
    all.add(
        new Condition.Member(
            new Condition.Compare(value, Operator.GREATER, List.of("69")), List.of("last")));
    return all;
  }

  private void assertSameAnswers(LocalHistory expected, LocalHistory actual) {
    var searches = new ArrayList<Search>();
    for (Entity entity : WITH_VALUES) {
      Field value = entity.field("value");
      for (Condition condition : conditions(value))
        searches.add(new Search(entity, condition, List.of(), Page.first(1_000), true));
      searches.add(
          new Search(
              entity, Condition.ALWAYS, List.of(new Order(value, true)), Page.first(20), false));
      var tally = new Tally(entity, Condition.ALWAYS, List.of(value), null);
      assertEquals(
          Set.copyOf(await(expected.count(1, fixture.position(), tally))),
          Set.copyOf(await(actual.count(1, fixture.position(), tally))),
          hint);
    }
    var indexed =
        Condition.all(
            VariableFields.NAME.equalTo("copy"), VariableFields.VALUE.equalTo(order(1, 300)));
    searches.add(new Search(Entity.VARIABLE, indexed, List.of(), Page.first(100), true));
    var having =
        new Condition.Related(
            Entity.VARIABLE,
            VariableFields.PROCESS_INSTANCE_KEY,
            ProcessInstanceFields.PROCESS_INSTANCE_KEY,
            indexed);
    searches.add(new Search(Entity.PROCESS_INSTANCE, having, List.of(), Page.first(100), true));
    for (Search each : searches) {
      var hits = search(expected, fixture.position(), each);
      assertFalse(hits.hits().isEmpty(), () -> each + ", " + hint);
      assertEquals(hits, search(actual, fixture.position(), each), hint);
    }
  }

  @Test
  void shouldAnswerAsWithoutSharing() throws Exception {
    // given
    engine.create(
        "root",
        "{\"copy\":%s,\"one\":%s,\"two\":%s}"
            .formatted(order(1, 300), order(1, 200), order(2, 200)));
    runFamilies(3);
    fixture.closeSegment();
    runFamilies(2);

    // when
    LocalHistory plain = replica(fixture.log, Integer.MAX_VALUE, 1_000);
    int upgradeAt = random.nextInt(fixture.log.size());
    LocalHistory upgraded = replica(fixture.log, upgradeAt, 2);
    List<String> segments = fixture.settle(upgraded);
    LocalHistory shared = replica(fixture.log, 0, 1);
    fixture.settle(shared);

    // then
    for (LocalHistory each : List.of(shared, upgraded)) assertSameAnswers(plain, each);
    assertEquals(segments, fixture.settle(replica(fixture.log, upgradeAt, 1_000)), hint);

    // and when they have the form of earlier releases
    LocalHistory of04 = asRows(plain);
    LocalHistory of05 = asRows(shared);

    // then release 0.4 has full texts, and both are converted back without a change
    for (String table : List.of("variable", "variable_value")) {
      String blobs = "SELECT count(*) FROM " + table + " WHERE typeof(value) = 'blob'";
      assertEquals(0, number(of04, blobs));
      assertTrue(number(of05, blobs) > 0);
    }
    for (LocalHistory copy : List.of(of04, of05)) {
      assertSameAnswers(plain, fixture.resumed(copy));
      fixture.settle(copy);
      assertSameAnswers(plain, copy);
    }
  }

  private boolean filesHave(String text) throws Exception {
    fixture.settle();
    try (Stream<Path> files = Files.walk(directory.resolve("own"))) {
      for (Path file : files.filter(Files::isRegularFile).toList())
        if (FileText.of(file).contains(text)) return true;
    }
    return false;
  }

  /// Replaces a variable several times, each in a transaction of its own.
  private void change(long key, String word) {
    for (int i = 0; i < 4; i++) {
      engine.setVariables(key, "{\"notes\":\"%s\"}".formatted((word + " ").repeat(200 + 10 * i)));
      fixture.segmented.all(Entity.JOB);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void shouldKeepAValueOnlyWhileAnInstanceHasIt(boolean isInSegment, boolean isRootFirst)
      throws Exception {
    // given
    long root = engine.create("caller", "{\"text\":\"%s\"}".formatted("of-both ".repeat(200)));
    long called = calledBy(root);
    change(root, "of-" + root);
    change(called, "of-" + called);
    engine.work("pay");
    if (isInSegment) fixture.closeSegment();
    long first = isRootFirst ? root : called;
    long second = isRootFirst ? called : root;
    var ofSecond = WITH_VALUES.stream().map(entity -> itemsOf(entity, second)).toList();
    assertTrue(filesHave("of-" + first));

    // when
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, first);

    // then
    assertFalse(filesHave("of-" + first));
    assertEquals(ofSecond, WITH_VALUES.stream().map(entity -> itemsOf(entity, second)).toList());

    // and when
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, second);

    // then
    assertFalse(filesHave("of-" + second));
    assertFalse(filesHave("of-both"));
  }

  private List<Map<String, Object>> itemsOf(Entity entity, long key) {
    return fixture.segmented.all(
        entity, Condition.compare(entity.field("processInstanceKey"), Operator.EQUAL, key));
  }

  @Test
  void shouldDeleteTheTextsOfAPurge() throws Exception {
    // given
    change(engine.create("order"), "secret");
    assertTrue(filesHave("secret"));

    // when
    engine.process(new PurgePartition(List.of()));

    // then
    assertFalse(filesHave("secret"));
  }

  @Test
  void shouldStoreNoTextForAVariableThatASurveyHasNotReached() throws Exception {
    long key = engine.create("order", "{\"notes\":1}");
    engine.setVariables(key, "{\"notes\":\"%s\"}".formatted("secret ".repeat(200)));

    LocalHistory withoutStart = replica(List.of(fixture.log.getLast()), 0, 1);

    assertTrue(withoutStart.secure(1, fixture.position()));
    assertEquals(List.of(), withoutStart.database(1).segments().names());
  }

  @Test
  void shouldStoreARepeatedPayloadOnce() throws Exception {
    // given: its members are too short to refer to their variables
    String payload =
        IntStream.range(10, 60)
            .mapToObj("\"v%d\":\"secret\""::formatted)
            .collect(Collectors.joining(",", "{", "}"));
    long key = engine.create("order", payload);

    // when
    engine.complete(engine.activate("pay"), payload);

    // then
    var causes = itemsOf(Entity.CAUSE, key);
    assertEquals(
        List.of(payload, payload), causes.stream().map(each -> each.get("variables")).toList());
    fixture.settle();
    SegmentFiles files = fixture.history().database(1).segments();
    assertEquals(
        2,
        FileText.of(files.path(files.names().getFirst())).split(Pattern.quote(payload), -1).length);

    // and when
    fixture.closeSegment();
    fixture.settle();
    assertEquals(causes, itemsOf(Entity.CAUSE, key));
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, key);

    // then
    assertFalse(filesHave("secret"));
  }

  @Test
  void shouldHandOverFullValuesInPiecesThatComeTwice() throws Exception {
    // given
    runFamilies(1);
    fixture.closeSegment();
    runFamilies(1);
    fixture.settle();
    var before = WITH_VALUES.stream().map(fixture.segmented::all).toList();
    var parcels = new ArrayList<HistoryCommand.AdoptHistory>();
    fixture.segmented.handOver(20_000, parcels::add);

    try (var heir = new SegmentedFixture(directory.resolve("heir"))) {
      // when the sender starts again halfway
      heir.engine.pass(Duration.ofDays(1));
      parcels.subList(0, random.nextInt(parcels.size())).forEach(heir.engine::process);
      parcels.forEach(heir.engine::process);
      LocalHistory eager = replica(heir.log, 0, 1);
      heir.closeSegment();

      // then
      List<String> segments = heir.settle();
      assertEquals(before, WITH_VALUES.stream().map(heir.segmented::all).toList(), hint);
      Turn closing = heir.log.getLast();
      eager.accept(1, closing.position(), closing.timeMs(), closing.events());
      assertEquals(segments, heir.settle(eager), hint);
      assertEquals(0, SegmentedFixture.unpacked(eager.database(1), Entity.VARIABLE), hint);
    }
  }

  @Test
  void shouldDeleteTheSharedTextsOfRowsThatAreDeletedBeforeTheirConversion() throws Exception {
    // given a file of release 0.5
    long key = engine.create("order");
    change(key, "secret");
    change(engine.create("order"), "public");
    engine.cancel(key);
    fixture.history().close(1);
    Database database = fixture.history().database(1);
    EarlierRelease.downgrade(database);

    // when
    try (var store = new StoreFixture(database.file())) {
      store.batch.delete(Removal.Kind.PROCESS_INSTANCE, key);
      store.write();

      // then
      assertEquals(
          0,
          Statements.number(
              store.connection, "SELECT count(*) FROM shared_text WHERE content LIKE '%secret%'"));
      assertEquals(2, Statements.number(store.connection, "SELECT count(*) FROM shared_text"));
    }
  }
}
