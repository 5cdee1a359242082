package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The history of a paused instance has its inputs in the order of their arrival.
@Tag("slow")
@Tag("analysis")
class DelayedReplaysTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="f1" sourceRef="start" targetRef="pack"/>
          <sequenceFlow id="f2" sourceRef="start" targetRef="wait"/>
          <sequenceFlow id="f3" sourceRef="start" targetRef="bill"/>
          <serviceTask id="pack"><extensionElements><zeebe:taskDefinition type="pack"/></extensionElements></serviceTask>
          <serviceTask id="bill"><extensionElements><zeebe:taskDefinition type="bill"/></extensionElements></serviceTask>
          <intermediateCatchEvent id="wait"><timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition></intermediateCatchEvent>
          <sequenceFlow id="f4" sourceRef="pack" targetRef="packed"/><endEvent id="packed"/>
          <sequenceFlow id="f5" sourceRef="bill" targetRef="billed"/><endEvent id="billed"/>
        </process>
      </definitions>
      """;

  @Test
  void shouldNameThePauseIfACancellationHasOvertakenSteps(@TempDir Path directory) {
    try (var production = new Production(directory)) {
      // given
      Resource file = Production.file("order.bpmn", MODEL);
      production.deploy(file);
      production.process(createCommand("order", "{}"));
      Job job = production.engine.jobs().getFirst();
      production.process(new SetProcessPaused(new ProcessName(TENANT, "order"), true));
      production.process(new CompleteJob(job.key(), json("{}")));
      production.process(new CancelProcessInstance(job.place().processInstanceKey()));

      // when
      String result =
          production.replay("order", List.of(), file).getFirst().difference().description();

      // then
      assertTrue(result.contains("canceled while steps waited"), result);
    }
  }

  @Test
  void shouldKeepATimerThatAnOperatorHasFiredBetweenTwoResults(@TempDir Path directory) {
    try (var production = new Production(directory)) {
      // given
      production.deploy(Production.file("order.bpmn", MODEL));
      production.process(createCommand("order", "{}"));
      List<Job> jobs = production.engine.jobs();
      long key = jobs.getFirst().place().processInstanceKey();
      var process = new ProcessName(TENANT, "order");

      // when
      for (Command command :
          List.of(
              new SetProcessPaused(process, true),
              new CompleteJob(jobs.getFirst().key(), json("{\"x\":1}")),
              new FireTimer(production.engine.timers().getFirst().key()),
              new CompleteJob(jobs.getLast().key(), json("{\"x\":2}")),
              new SetProcessPaused(process, false))) {
        production.engine.skipTo(production.engine.nowMs() + 1_000);
        production.process(command);
      }

      // then
      assertEquals(
          List.of("START {}", "JOB_COMPLETION {'x':1}", "TIMER {}", "JOB_COMPLETION {'x':2}"),
          production.inputsOf(key));
    }
  }
}
