package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.directory.Identity;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.backup.BackupCommand.SkipKeys;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.ConfigureGlobalListeners;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.CreateGlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A checkpoint during the replay of an old log has that log's format. The expected digests were
/// computed by the last version without tagged sections, and must not change.
class UntaggedFormatsTest {
  private final EngineFixture first = new EngineFixture(1, 2);
  private final TreeSet<Integer> formats = new TreeSet<>();
  private long digest;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | [8, 9, 11, 12, 13, 14, 16] 9f80f2776bcb95da
          3 | [8, 9, 11, 12, 13, 14, 16] 4470ccf2eac82c78
          4 | [16] 06ce37a782d36696
          5 | [16] 5cfe08c457a42778
          6 | [16, 17] e786a9431cd7a2bc
          7 | [18] dcf3845db75a41f8
          8 | [19] 35f6cd573278f0ef
          9 | [19] 086ca912669fb619
          """)
  void shouldWriteTheSameBytesAsOlderVersions(int logicVersion, String expected) {
    assertEquals(expected, run(logicVersion));
  }

  /// Returns the formats that were written, and a digest of all states on the way.
  private String run(int logicVersion) {
    first.follow(logicVersion);
    ModelBuilder daily = ModelBuilder.process("daily").startOnTimer("day", Events.every("R/P1D"));
    first.deploy(first.file("daily.bpmn", daily.build()));
    noteState();
    for (Command command : commands()) {
      if (firstLogicOf(command) > logicVersion) continue;
      first.process(command);
      first.restart();
      noteState();
    }
    return "%s %016x".formatted(formats, digest);
  }

  private static int firstLogicOf(Command command) {
    return switch (command) {
      case CreateIdentity _ -> 6;
      case CreateClusterVariable variable when variable.name().equals("described") -> 7;
      case ConfigureUniqueness _ -> 7;
      case PauseJobType _, PauseProcess _, ConfigureTracing _ -> 8;
      default -> 1;
    };
  }

  private void noteState() {
    formats.add(new StateReader(StateHead.of(first.state(), 0, 0).toBytes()).readInt());
    digest = 31 * digest + EngineDigest.of(first.engine());
  }

  private static List<Command> commands() {
    return List.of(
        new MoveClock(new ClockSetting(false, 7)),
        new CreateClusterVariable("plain", new byte[] {'5'}, ""),
        new CreateClusterVariable("described", new byte[] {'6'}, "", true, json("{\"a\":1}")),
        new ConfigureGlobalListeners(List.of(listener("z", ListenerSource.CONFIGURATION))),
        new CreateGlobalListener(listener("a", ListenerSource.API)),
        new MarkBackup(3),
        new CreateIdentity(new Identity.Group(0, "sales", "Sales", "")),
        new ConfigureUniqueness(true),
        new PauseJobType(TENANT, "pack", true),
        new PauseProcess(new PausedProcess(TENANT, "daily"), true),
        new ConfigureTracing(Sampling.of(true, 1)),
        new SetPartitionCount(3),
        new SkipKeys(2),
        new PurgePartition(List.of()));
  }

  private static GlobalListener listener(String id, ListenerSource source) {
    return new GlobalListener(id, List.of(TaskStep.ALL), "audit", 3, false, 50, source);
  }
}
