package io.skep.adapter.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionRecordsTest {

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
    records.accept(turn);
    records.settle(0);
    records.close();

    // then
    assertEquals(List.of(1L, 2L, 3L, 4L), writtenUpTo);
  }
}
