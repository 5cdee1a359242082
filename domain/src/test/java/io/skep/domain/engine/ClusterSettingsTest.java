package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.backup.BackupCommand.SkipKeys;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.jobtype.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.listener.GlobalListener;
import io.skep.domain.engine.process.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.listener.ListenerSource;
import io.skep.domain.engine.process.listener.TaskStep;
import io.skep.domain.engine.process.trace.ConfigureTracing;
import io.skep.domain.engine.process.trace.Sampling;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Takes every declared setting through distribution, restart, scaling, purge and restore.
class ClusterSettingsTest {
  private static final GlobalListener LISTENER =
      new GlobalListener("audit", List.of(TaskStep.ALL), "audit", 3, false, 50, ListenerSource.API);

  private static final Map<String, Sample> SAMPLES =
      Map.ofEntries(
          sample("uniqueness", new ConfigureUniqueness(true), Reach.CLUSTER, Purge.KEEPS),
          sample("job-types", new PauseJobType(TENANT, "pack", true), Reach.CLUSTER, Purge.RESETS),
          sample("clock", new MoveClock(new ClockSetting(false, 7)), Reach.ADDED, Purge.KEEPS),
          sample(
              "global-listeners", new CreateGlobalListener(LISTENER), Reach.CLUSTER, Purge.RESETS),
          sample(
              "cluster-variables",
              new CreateClusterVariable("limit", new byte[] {'5'}, "", true, json("{\"a\":1}")),
              Reach.CLUSTER,
              Purge.RESETS),
          sample("tracing", new ConfigureTracing(Sampling.of(true, 1)), Reach.OWN, Purge.KEEPS));

  private final Partitions partitions = new Partitions(2);
  private final EngineFixture first = partitions.get(1);

  /// The partitions to which partition 1 sends a setting.
  private enum Reach {
    CLUSTER,
    ADDED,
    OWN
  }

  private enum Purge {
    KEEPS,
    RESETS
  }

  private record Sample(Command change, Reach reach, Purge purge) {}

  private static Map.Entry<String, Sample> sample(
      String id, Command change, Reach reach, Purge purge) {
    return Map.entry(id, new Sample(change, reach, purge));
  }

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
    List<Event> events = first.process(sampleOf(setting).change()).events();
    state.beginTurn();
    events.forEach(state::apply);
    assertNotEquals(initial(setting), stored(setting, state));

    state.undoTurn();

    assertEquals(initial(setting), stored(setting, state));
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

  private static Sample sampleOf(ClusterSetting<?> setting) {
    Sample sample = SAMPLES.get(setting.id());
    assertNotNull(sample, () -> "Add a sample of '%s' to SAMPLES".formatted(setting.id()));
    return sample;
  }

  /// Runs the sample on partition 1, and returns the value that it has there afterwards.
  private String change(ClusterSetting<?> setting) {
    first.process(sampleOf(setting).change());
    partitions.settle();
    String changed = stored(setting, first.state());
    assertNotEquals(initial(setting), changed, "the sample changes the setting");
    return changed;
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
