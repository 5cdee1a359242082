package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import io.skep.domain.engine.kernel.store.Archive;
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
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Reads the heads that releases before 0.4 have written after the first of some commands.
class UntaggedFormatsTest {
  @ParameterizedTest(name = "format {0}")
  @CsvFileSource(resources = "untagged-heads.csv")
  void shouldReadTheStateThatTheCommandsGive(int format, int logicVersion, int count, String hex) {
    // given
    byte[] stored = HexFormat.of().parseHex(hex);
    assertEquals(format, new StateReader(stored).readInt());
    var first = new EngineFixture(1, 2);
    first.follow(logicVersion);
    ModelBuilder daily = ModelBuilder.process("daily").start("start");
    first.deploy(first.file("daily.bpmn", daily.build()));
    commands().stream()
        .filter(command -> firstLogicOf(command) <= logicVersion)
        .limit(count)
        .forEach(first::process);

    // when
    var restored = new Engine(1, 2, first.resources(), false);
    var _ = new EngineRestore(restored, stored, first.resources(), Archive.EMPTY);

    // then
    assertEquals(headOf(first.state()), headOf(restored.state()));
  }

  private static String headOf(State state) {
    return new String(StateHead.of(state, 0, 0).toBytes(), ISO_8859_1);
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
