package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.SettingSample.Purge;
import io.skep.domain.engine.SettingSample.Reach;
import io.skep.domain.engine.admin.backup.BackupCommand.SkipKeys;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.recovery.Recoveries;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.AdoptSetting;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Takes every declared setting through distribution, restart, scaling, purge, restore and forced
/// recovery.
class ClusterSettingsTest {
  /// Each leader proposes its own tracing, and only partition 1 reads the identity.
  private static final List<String> NOT_RECOVERED = List.of("tracing", "identity");

  private final Partitions partitions = new Partitions(2);
  private final EngineFixture first = partitions.get(1);

  static Stream<Named<ClusterSetting<?>>> settings() {
    return ClusterSettings.ALL.stream().map(setting -> Named.of(setting.id(), setting));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldReachOtherPartitions(ClusterSetting<?> setting) {
    String changed = change(setting);

    assertEquals(
        sampleOf(setting).reach() == Reach.CLUSTER ? changed : initial(setting),
        stored(setting, partitions.get(2).state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldSurviveARestart(ClusterSetting<?> setting) {
    String changed = change(setting);

    first.restart();

    assertEquals(changed, stored(setting, first.state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldReachAnAddedPartition(ClusterSetting<?> setting) {
    String changed = change(setting);

    EngineFixture added = partitions.add();
    first.process(new SetPartitionCount(3));
    partitions.settle();
    added.restart();

    assertEquals(
        sampleOf(setting).reach() == Reach.OWN ? initial(setting) : changed,
        stored(setting, added.state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeKeptOrResetByAPurge(ClusterSetting<?> setting) {
    String changed = change(setting);
    boolean isKept = sampleOf(setting).purge() == Purge.KEEPS;
    assertEquals(isKept, first.state().isEmpty());

    first.process(new PurgePartition(List.of()));
    first.restart();

    assertEquals(isKept ? changed : initial(setting), stored(setting, first.state()));
    assertTrue(first.state().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeRestoredAsOfTheBackup(ClusterSetting<?> setting) {
    String changed = change(setting);
    StateHead backup = StateHead.of(first.state(), first.engine().position(), first.nowMs());
    first.process(new PurgePartition(List.of()));

    Engine restored = restore(backup.toBytes());
    restored.process(new SkipKeys(1), first.nowMs(), 1, 1);

    assertEquals(changed, stored(setting, restored.state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeRecoveredOnAPartitionThatHasLostIt(ClusterSetting<?> setting) {
    String changed = change(setting);
    partitions.loseLogAfter(2, 0);

    recover();

    assertEquals(changed, stored(setting, first.state()));
    assertEquals(
        NOT_RECOVERED.contains(setting.id()) ? initial(setting) : changed,
        stored(setting, partitions.get(2).state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeTheSameEverywhereAfterPartition1HasLostIt(ClusterSetting<?> setting) {
    String changed = change(setting);
    partitions.loseLogAfter(1, 0);

    recover();

    String expected = setting.recovery().source() == Source.NEWEST ? changed : initial(setting);
    assertEquals(expected, stored(setting, partitions.get(1).state()));
    assertEquals(expected, stored(setting, partitions.get(2).state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldDeclareItsRecovery(ClusterSetting<?> setting) {
    assertRecoveryIsDeclared(setting, sampleOf(setting).change());
  }

  @Test
  void shouldFailForASettingThatARecoveryWouldNotHandle() {
    ClusterSetting<String> banner =
        ClusterSetting.of("banner", "", (text, out) -> out.writeText(text), StateReader::readText);
    ClusterSetting<String> repaired = banner.recoveredBy(SettingRecovery.from(Source.NEWEST));
    Command notDelayed = new CancelProcessInstance(1);

    var undeclared =
        assertThrows(AssertionError.class, () -> assertRecoveryIsDeclared(banner, notDelayed));
    var overwritten =
        assertThrows(AssertionError.class, () -> assertRecoveryIsDeclared(repaired, notDelayed));

    assertTrue(undeclared.getMessage().contains(".recoveredBy"));
    assertTrue(overwritten.getMessage().contains(".delaying"));
  }

  private static void assertRecoveryIsDeclared(ClusterSetting<?> setting, Command change) {
    Source source = setting.recovery().source();
    assertEquals(
        NOT_RECOVERED.contains(setting.id()),
        source == Source.NONE,
        "Declare the setting with .recoveredBy(...)");
    if (source == Source.NEWEST && change.kind().isOfClients())
      assertTrue(Recoveries.canDelay(change), "Declare its commands with .delaying(...)");
  }

  /// The order of the messages is part of the outcome of a log entry.
  @ParameterizedTest
  @ValueSource(ints = {14, 16})
  void shouldRecoverTheSameSettingsInLogsOfEarlierReleases(int logicVersion) {
    for (int id = 1; id <= 2; id++) partitions.get(id).follow(logicVersion);
    beginRecovery();
    partitions.deliver(1, 2, Integer.MAX_VALUE);
    partitions.deliver(2, 1, Integer.MAX_VALUE);

    Mailbox sent = first.state().mailboxes().get(2);
    var ids = new ArrayList<String>();
    for (int i = 0; i < sent.unacknowledgedCount(); i++)
      if (sent.unacknowledged(i) instanceof AdoptSetting adopt) ids.add(adopt.setting().id());

    assertEquals(
        List.of(
            "uniqueness",
            "job-types",
            "global-listeners",
            "cluster-variables",
            "slots",
            "group-names"),
        ids);
  }

  /// The leader of another partition may learn later that all brokers are upgraded.
  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeStoredByAPartitionThatStillRunsOlderLogic(ClusterSetting<?> setting) {
    EngineFixture behind = partitions.get(2);
    behind.follow(2);
    change(setting);
    String received = stored(setting, behind.state());

    behind.restart();

    if (sampleOf(setting).reach() == Reach.CLUSTER) assertNotEquals(initial(setting), received);
    assertEquals(received, stored(setting, behind.state()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void shouldBeUndoneWithItsTurn(ClusterSetting<?> setting) {
    var state = new State(1);
    List<Event> events = runSample(setting).events();
    state.beginTurn();
    events.forEach(state::apply);
    assertNotEquals(initial(setting), stored(setting, state));

    state.undoTurn();

    assertEquals(initial(setting), stored(setting, state));
  }

  /// `docs/internals/engine.md` gives the reason for each exception. Do not add to them.
  @Test
  void shouldDistributeEveryOtherSettingByTheCommonMessage() {
    assertEquals(
        List.of("uniqueness", "job-types", "clock", "cluster-variables", "tracing"),
        ClusterSettings.ALL.stream()
            .filter(each -> each.logicVersions() == null)
            .map(ClusterSetting::id)
            .toList(),
        "Declare a new setting with .since(feature)");
  }

  @Test
  void shouldGiveEachSectionItsOwnTag() {
    assertEquals(
        HeadSection.ALL.size(), HeadSection.ALL.stream().map(HeadSection::tag).distinct().count());
  }

  @Test
  void shouldRefuseASectionOfANewerVersion() {
    var head = new StateWriter().writeInt(20).writeInt(Engine.LOGIC_VERSION).writeInt(1);
    head.writeLong(0).writeLong(0).writeLong(0).writeInt(1).writeText("coffee");

    var failure = assertThrows(CorruptStateException.class, () -> restore(head.toBytes()));

    assertEquals(
        "Expected a section of the state that this version knows, but it is 'coffee': it was written by a newer version",
        failure.getMessage());
  }

  private static SettingSample sampleOf(ClusterSetting<?> setting) {
    return SettingSample.ALL.stream()
        .filter(sample -> sample.id().equals(setting.id()))
        .findFirst()
        .orElseThrow(() -> new AssertionError("Add '%s' to SettingSample".formatted(setting.id())));
  }

  /// Runs the sample on partition 1, and returns the value that it has there afterwards.
  private String change(ClusterSetting<?> setting) {
    runSample(setting);
    partitions.settle();
    String changed = stored(setting, first.state());
    assertNotEquals(initial(setting), changed, "the sample changes the setting");
    return changed;
  }

  private EngineFixture.Step runSample(ClusterSetting<?> setting) {
    Command change = sampleOf(setting).change();
    // Only a deployed process can be paused.
    if (change instanceof SetProcessPaused) first.deploy(FakeResources.SAMPLE);
    return first.process(change);
  }

  private void beginRecovery() {
    for (int id = 1; id <= 2; id++)
      partitions.get(id).process(new BeginRecovery(EngineFixture.START_MS, 2, 2));
  }

  private void recover() {
    beginRecovery();
    partitions.settle();
    assertNull(RecoveryMark.of(partitions.get(1).state()).waitingFor(EngineFixture.START_MS));
  }

  private static Engine restore(byte[] head) {
    var reader = new FakeResources();
    return new EngineRestore(new Engine(1, 2, reader, false), head, reader, Archive.EMPTY).end();
  }

  private static String initial(ClusterSetting<?> setting) {
    return stored(setting, new State(1));
  }

  /// Values are compared in their stored form, because some contain arrays.
  private static <T> String stored(ClusterSetting<T> setting, State state) {
    var out = new StateWriter();
    setting.writer().accept(state.settings().get(setting), out);
    var in = new StateReader(out.toBytes());
    assertNotNull(setting.reader().apply(in));
    assertTrue(in.atEnd(), "the reader takes all that was written");
    return HexFormat.of().formatHex(out.toBytes());
  }
}
