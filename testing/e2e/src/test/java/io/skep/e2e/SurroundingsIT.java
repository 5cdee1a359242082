package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A broker that runs its log again under another language, with another stack or another JVM than
/// before: what it finds must be what it left.
@Tag("slow")
@Tag("disk")
class SurroundingsIT {
  // Without ClusterSpec: it runs a broker with its defaults, as the manual does.

  private static final String ARABIC = "-Duser.language=ar -Duser.country=EG";

  @TempDir Path directory;

  static Stream<String> surroundings() {
    return Stream.of(
        ARABIC + " -Xss256k",
        "-Xint -Xss16m",
        "-Duser.timezone=Asia/Kathmandu -Dfile.encoding=ISO-8859-1"
            + " -Djdk.xml.maxGeneralEntitySizeLimit=10 -Djdk.xml.totalEntitySizeLimit=10"
            + " -Djdk.xml.maxElementDepth=20 -Djdk.xml.elementAttributeLimit=20");
  }

  @ParameterizedTest
  @MethodSource("surroundings")
  void shouldDoAgainWhatItDidElsewhere(String options) {
    // given
    var skep =
        SkepProcess.broker(directory)
            .withLongRequestTimeout()
            .with("JAVA_OPTS", "-XX:TieredStopAtLevel=4");
    Map<Long, Map<String, Object>> before;
    try (var _ = skep.start();
        ZeebeClient client = skep.client()) {
      Models.deploy(client, dependent());
      for (int i = 1; i <= 30; i++) Models.create(client, "dependent", "{\"n\":" + i + "}");
      before = variables(client, "dependent-work");
    }

    // when
    skep.with("JAVA_OPTS", options);
    try (var _ = skep.start();
        ZeebeClient client = skep.client()) {

      // then
      assertFalse(skep.log().contains("the result differs"), skep::log);
      assertEquals(30, before.size());
      for (long key : before.keySet()) client.newCompleteCommand(key).send().join();
      Models.create(client, "dependent", "{\"n\":7}");
      assertEquals(1, variables(client, "dependent-work").size());
    }
  }

  /// What depends on the JVM if anything does: patterns, numbers, calendars, texts.
  private static BpmnModelInstance dependent() {
    return Bpmn.createExecutableProcess("dependent")
        .startEvent()
        .scriptTask(
            "evaluate",
            task ->
                task.zeebeExpression(
                        "{found: matches(\"abababab &amp; <\", \"^(a|b)*.*$\"), power: n ** 0.5,"
                            + " text: upper case(\"istanbul \" + string(n)),"
                            + " later: string(date and time(\"2026-03-28T02:30:00@Europe/Berlin\") + duration(\"P1D\"))}")
                    .zeebeResultVariable("result"))
        .serviceTask("task", task -> task.zeebeJobType("dependent-work"))
        .boundaryEvent("daily", event -> event.cancelActivity(false))
        .timerWithCycle("R/2027-01-31T02:30:00[Europe/Berlin]/P1M")
        .endEvent()
        .moveToActivity("task")
        .endEvent()
        .done();
  }

  private static Map<Long, Map<String, Object>> variables(ZeebeClient client, String jobType) {
    var found = new TreeMap<Long, Map<String, Object>>();
    while (true) {
      var jobs = Calls.activate(client, jobType);
      if (jobs.isEmpty()) return found;
      jobs.forEach(job -> found.put(job.getKey(), job.getVariablesAsMap()));
    }
  }

  /// Version 0.1.0 wrote names of files, and the id of the partition, with the digits of the user's
  /// language.
  @Test
  void shouldOpenWhatWasWrittenUnderAnotherLanguage() throws IOException {
    // given
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "Names must be possible");
    PackedData.resource("/data-of-0.1.0-in-arabic.zip", directory.resolve("data"));

    // when
    try (var skep = SkepProcess.broker(directory).start();
        ZeebeClient client = skep.client()) {

      // then
      var amounts =
          variables(client, "collect-payment").values().stream()
              .map(variables -> variables.get("amount"))
              .toList();
      assertEquals(List.of(5, 6, 7), amounts);
    }
  }
}
