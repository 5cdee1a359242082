package io.skep.adapter.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.adapter.export.stream.RecordReader;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionRecordsTest {
  private static final int EVENT = 0;
  private static final int BLOCK = 4;

  @TempDir private Path directory;

  @Test
  void shouldNotBufferACopyOfAFileForEachOfItsProcesses() throws IOException {
    // given
    var file = new Resource("all.bpmn", new byte[300_000]);
    var turn = new ArrayList<Record>();
    for (int i = 1; i <= 4; i++) {
      var process = new DeployedProcess("p" + i, 1, i, file, "<default>", false);
      var model = new ProcessModel("p" + i, "", List.of(), List.of(), List.of(), Map.of());
      var event = new ProcessDeployed(new ProcessDefinition(process, model, 9, true));
      turn.add(new Record(i, -1, i, 1000, event, null, RecordOrigin.NONE));
    }
    var files = RecordFiles.open(directory, 1 << 30);
    var states = ExporterStates.open(directory.resolve(ExporterStates.FILE));
    var writtenUpTo = new CopyOnWriteArrayList<Long>();
    var records =
        new PartitionRecords(
            1, files, states, List.of(), () -> writtenUpTo.add(files.lastRecord()), () -> {});

    // when
    records.accept(Engine.LOGIC_VERSION, turn);
    records.settle(0);
    records.close();

    // then
    assertEquals(List.of(1L, 2L, 3L, 4L), writtenUpTo);
  }

  @Test
  void shouldWriteNoBlocksUntilAllBrokersCanReadThem() throws IOException {
    // given
    Path own = directory.resolve("own");
    var files = RecordFiles.open(own, 1 << 30);
    var states = ExporterStates.open(own.resolve(ExporterStates.FILE));
    var records = new PartitionRecords(1, files, states, List.of(), () -> {}, () -> {});
    int upgraded = Feature.RECORD_BLOCKS.sinceLogic();

    // when
    records.accept(upgraded - 1, List.of(deployed(1), deployed(2)));
    records.accept(upgraded, List.of(deployed(3), deployed(4)));
    Path backup = Files.createDirectory(directory.resolve("backup"));
    records.copy(2, backup);

    // then
    assertEquals(List.of(EVENT, EVENT), frameKinds(backup));
    assertEquals(List.of(EVENT, EVENT, BLOCK), frameKinds(own));
    try (var reader = new RecordReader(files, 0)) {
      for (long position = 1; position <= 4; position++)
        assertEquals(position, reader.next().position());
    }
    records.close();
  }

  private static Record deployed(int position) {
    var file = new Resource("order.bpmn", new byte[10]);
    var process = new DeployedProcess("order", position, position, file, "<default>", false);
    var model = new ProcessModel("order", "", List.of(), List.of(), List.of(), Map.of());
    var event = new ProcessDeployed(new ProcessDefinition(process, model, 9, true));
    return new Record(position, -1, position, 1000, event, null, RecordOrigin.NONE);
  }

  /// The first byte of each frame in the directory's only record file.
  private static List<Integer> frameKinds(Path directory) throws IOException {
    Path file;
    try (Stream<Path> all = Files.list(directory)) {
      file = all.filter(each -> !each.endsWith(ExporterStates.FILE)).findFirst().orElseThrow();
    }
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    var kinds = new ArrayList<Integer>();
    for (int at = 16; at < bytes.limit(); at += 8 + bytes.getInt(at))
      kinds.add((int) bytes.get(at + 8));
    return kinds;
  }
}
