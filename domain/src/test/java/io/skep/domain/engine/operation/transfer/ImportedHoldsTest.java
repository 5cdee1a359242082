package io.skep.domain.engine.operation.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Transfers;
import io.skep.domain.engine.process.element.task.Assignment;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Incidents and endings that hold an imported element, by logic version.
class ImportedHoldsTest {
  private final Target target = new Target(1);
  private final EngineFixture partition = target.partitions.get(1);

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  @ParameterizedTest
  @CsvSource({"8, 2", "9, 1"})
  void shouldTakeOneIncidentForTheEventsThatAnElementLacks(int logicVersion, int incidents) {
    partition.deploy(order().waitFor("paid", Events.message("paid", "id")).end("end"));
    partition.follow(logicVersion);

    target.install("1", "'children':[{'elementId':'paid','incidents':[{},{}]}]");

    assertEquals(incidents, partition.state().incidents().size());
  }

  @ParameterizedTest
  @CsvSource({"8, false", "9, true"})
  void shouldKeepAnIncidentThatDefersNoEvent(int logicVersion, boolean isKept) {
    partition.deploy(
        order()
            .userTask("check", new Assignment(null, null, null, null, null, null, null))
            .end("end"));
    partition.follow(logicVersion);

    long key =
        target.install(
            "1",
            "'children':[{'elementId':'check','userTask':{},'incidents':[{'defersEvents':true}]}]");

    String exported = Transfers.export(partition.state(), key).instance().toString();
    assertEquals(isKept, exported.contains("defersEvents"), exported);
  }

  @ParameterizedTest
  @CsvSource({"8, IMPORTED", "9, REFUSED"})
  void shouldRefuseEndingsOfAScopeThatIsNotActiveYet(int logicVersion, ImportStatus status) {
    partition.deploy(order().subProcess("sub").start("in").task("work").endSubProcess());
    partition.follow(logicVersion);

    var result =
        target.send(
            "1",
            "'children':[{'elementId':'sub','state':'ACTIVATING','incidents':[{}],'afterEndings':'TERMINATE'}]");

    assertEquals(status, result.status());
    if (status == ImportStatus.REFUSED)
      assertEquals(List.of("$.children[0].afterEndings"), Target.paths(result.faults()));
  }
}
