package io.skep.domain.engine.process.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.StaticText;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `bindingType="deployment"` binds to what was deployed with the process.
class DeploymentBindingTest {
  private final EngineFixture partition = new EngineFixture();
  private final Resource caller =
      file(
          ModelBuilder.process("caller").start("start").call("call", "callee", Binding.DEPLOYMENT));

  private Resource file(ModelBuilder model) {
    return partition.file(model.build().bpmnProcessId() + ".bpmn", model.build());
  }

  private Resource callee(String task) {
    return file(ModelBuilder.process("callee").start("start").task(task));
  }

  private List<Integer> versions(Resource... files) {
    return assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(files))
        .processes()
        .stream()
        .map(DeployedProcess::version)
        .toList();
  }

  @Test
  void shouldRefuseWhatIsBoundToSomethingLeftOut() {
    // given
    partition.deploy(callee("work"));
    var form = new Assignment.Form(StaticText.string("ask"), Binding.DEPLOYMENT);
    Resource others =
        file(
            ModelBuilder.process("others")
                .start("start")
                .decision("decide", "rate", Binding.DEPLOYMENT, "rate")
                .userTask("person", new Assignment(null, null, null, null, null, null, form))
                .task("robot")
                .linked(
                    new LinkedFile(StaticText.string("script"), Binding.DEPLOYMENT, "RPA", "")));

    // when
    Answer answer = partition.deploy(caller, others);

    // then
    String message = assertInstanceOf(Rejection.class, answer).message();
    for (String missing : List.of("process 'callee'", "decision 'rate'", "'ask'", "'script'"))
      assertTrue(message.contains(missing + " in this deployment"), message);
  }

  @Test
  void shouldTakeAFormThatComesWithItsProcess() {
    // given
    var form = new Assignment.Form(StaticText.string("ask"), Binding.DEPLOYMENT);
    Resource process =
        file(
            ModelBuilder.process("order")
                .start("start")
                .userTask("person", new Assignment(null, null, null, null, null, null, form)));
    Resource document = partition.file("ask.form", new Document(ResourceKind.FORM, "ask", ""));

    // when, then
    assertEquals(List.of(1), versions(process, document));
    assertEquals(List.of(1), versions(process, document));
  }

  @Test
  void shouldBindToAFileThatWasChangedByItselfBefore() {
    // given
    Resource changed = callee("new");
    partition.deploy(caller, callee("old"));
    partition.deploy(changed);

    // when
    assertEquals(List.of(2, 3), versions(caller, changed));
    partition.create("caller");

    // then
    assertEquals(1, partition.activate("new", 5).size());
    assertEquals(List.of(2, 3), versions(caller, changed));
  }

  @Test
  void shouldRepairABindingThatLogic3LeftUnresolved() {
    // given
    Resource callee = callee("work");
    partition.follow(3);
    partition.deploy(caller);
    partition.deploy(callee);
    assertEquals(List.of(1, 1), versions(caller, callee));

    // when
    partition.follow(4);
    partition.deploy(caller, callee);
    partition.create("caller");

    // then
    assertEquals(1, partition.activate("work", 5).size());
  }
}
