package io.skep.adapter.sbe.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairMessagesTest {
  @Test
  void shouldKeepExpectedValuesAndCurrentInputs() {
    // given
    var codec = new SbeLogCodec();
    var values = List.of(new Expectation.Value("a", "1"), new Expectation.Value("b", ""));
    var none = OnlyProcesses.of(List.of());

    for (Command command :
        List.of(
            new ResolveIncident(1, true),
            new CreateBatch(1, 0, BatchWork.resolving(true), List.of()),
            new SetVariables(1, JsonObject.empty(), true, new Expectation(values, null)),
            new SetVariables(1, JsonObject.empty(), false, new Expectation(values, none)))) {
      // when
      Command read = codec.decode(codec.encode(command));

      // then
      assertEquals(command, read);
    }
  }
}
