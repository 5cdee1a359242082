package io.skep.devtools.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.devtools.ToolShell;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What scenarios do, and how their failures read.
class ScenariosTest {
  static final Path SHOP = Path.of("src/test/resources/scenarios");
  private static final TestRunner RUNNER = new TestRunner(ToolShell.READER);

  @TempDir Path folder;

  @Test
  void shouldPassScenariosWithEveryKindOfStep() {
    String report = report(RUNNER.run(List.of(SHOP)));

    assertEquals("20 passed, 0 failed\n", report);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          expect: {state: completed} | Expected the instance to be completed, but it is active
          expect: {waitsAt: [pack, review]} | to wait at 'pack', 'review', but it waits at 'charge'
          expect: {path: [ordered, rate]} | Expected the path to end after 'rate', but it enters 'is-risky'
          expect: {path: [..., charge, pack]} | to enter 'pack' after 'charge', but it ends there
          expect: {path: [..., review, ...]} | Expected the path to enter 'review', but it does not
          expect: {visited: [risky]} | Expected an instance to visit 'risky', but none did
          expect: {notVisited: shop/rate} | Expected no instance to visit 'shop/rate', but one did
          expect: {notVisited: reveiw} | no model has 'reveiw'. Did you mean 'review'?
          expect: {variables: {items: [{n: 1}, {n: 3}]}} | items[2].n: expected 3, but was 2
          expect: {variables: {items: [{n: 1}, {}]}} | items[2].n: not expected, but was 2
          expect: {variables: {items: []}} | (length 2 instead of 0)
          expect: {variables: {amount: "20"}} | amount: expected "20", but was 20
          expect: {variables: {cents: 2000}} | cents: expected 2000, but it is not set
          expect: {incidents: charge} | missing:    charge
          steps: [{throw: charge, error: X}] | Expected no incident, but got:
          steps: [{fail: charge, retries: 0}, {expect: {incidents: {element: charge, type: UNKNOWN}}}] | unexpected: charge (JOB_NO_RETRIES)
          steps: [{complete: chrage}] | for 'chrage', but there is none. Did you mean 'charge'?
          steps: [{complete: charge, index: 2}] | at index 2, but found only 1
          steps: [{complete: charge, where: {amount: 1}}] | where {"amount":1}, but there is none
          steps: [{complete: charge, input: {cents: 1}}] | cents: expected 1, but was 2000
          steps: [{publish: paid}] | to wait for the message 'paid', but none does
          steps: [{throw: charge, error: DECLINED}, {publish: paid, correlationKey: 2}] | key '2', but the key is 'o-1'
          steps: [{fire: daily}] | Expected a timer for 'daily', but there is none
          steps: [{retry: charge}] | Expected an incident for 'charge', but there is none
          steps: [cancel, cancel] | Expected the instance to be active, but it is terminated
          steps: [{waitUntil: 2020-01-01}] | Expected to wait until a time between 2026-01-05T09:00:00Z
          startAt: review, steps: [{fail: review}] | it is a user task, which can only be completed
          workers: {paymnet: {error: DECLINED}, "*": complete} | the worker 'paymnet' to match a job type, or an element that has jobs or is a user task, but no model has one. Did you mean 'payment'?
          workers: {deliver: complete} | To replace a called process or decision, use 'mocks'
          workers: {charge: complete, payment: {error: DECLINED}} | The worker 'payment' was never used, because the worker 'charge' took its jobs
          workers: {charge: {result: {done: true}}} | Expected a 'result' that 'charge' can use
          mocks: {decisions: {rsik: {result: high}}} | the mock 'rsik' to match a decision that a task calls, but no model has one. Did you mean 'risk'?
          mocks: {processes: {delivry: complete}} | the mock 'delivry' to match a process, but no model has one. Did you mean 'delivery'?
          mocks: {processes: {delivery: complete}}, expect: {notVisited: drive} | 'drive' is mocked
          startAt: deliver, expect: {notVisited: delivery} | Expected no instance to visit 'delivery', but one did
          steps: [{complete: charge, result: {denied: true}}] | Expected a 'result' that 'charge' can use
          steps: [{broadcast: recal}] | the signal 'recal', but none does. Did you mean 'recall'?
          steps: [{publish: payd, correlationKey: o-1, timeToLive: 1h}] | the message 'payd', but none does. Did you mean 'paid'?
          steps: [{publish: paid, timeToLive: 1h}] | give it a 'correlationKey'
          steps: [{publish: question}] | to wait for the message 'question', but none does
          process: agent-desk, expect: {state: completed} | The instance waits at 'Find the answer'
          process: agent-desk, startAt: Event_2, expect: {path: Event_3} | to enter 'Finish (Event_3)' first, but it enters 'Finish (Event_2)'
          process: agent-desk, expect: {notVisited: Finish} | there are 2. Use one of the IDs 'Event_2', 'Event_3'
          process: agent-desk, expect: {notVisited: Ask an exprt} | Did you mean 'Ask an expert'?
          process: agent-desk, steps: [{fail: agent, retries: 0}] | Find the answer (AD_HOC_SUB_PROCESS_NO_RETRIES)
          process: agent-desk, steps: [{complete: Find the anser}] | Did you mean 'Find the answer'?
          process: agent-desk, workers: {Find the anser: wait} | Did you mean 'Find the answer'?
          process: agent-desk, steps: [{activate: Activity_2, in: Activity_1}, {fail: Activity_2}] | Expected 'Ask an expert' to have a job
          process: agent-desk, workers: {agent: {result: {denied: true}}} | a 'result' that 'Find the answer' can use
          process: delivery, expect: {notVisited: charge} | 'charge' is in a process that 'delivery' does not call
          startAt: nowhere | 'nowhere'
          process: shopp | of the process 'shopp', but there is none. Did you mean 'shop'?
          process: support | Expected 'startAt' with one of the start events
          process: endless, workers: {again: complete} | may have an endless loop
          """)
  void shouldExplainAFailure(String scenario, String expected) throws IOException {
    String report = run("- {name: wrong, " + scenario + "}");

    assertTrue(report.contains(expected), report);
    assertTrue(report.contains("a.test.yaml:5: "), report);
    assertTrue(report.endsWith("0 passed, 1 failed\n"), report);
  }

  @Test
  void shouldShowEachDifferenceWithItsLine() throws IOException {
    String report =
        run(
            """
            - name: large order
              expect:
                path: [ordered, rate, is-risky, review]
                variables: {risk: high}
            """);

    assertEquals(
        """
        a.test.yaml
          FAIL  large order
                a.test.yaml:7: Expected the path to enter 'review' after 'is-risky', but it enters 'charge'
                  expected: ordered > rate > is-risky > review
                  actual:   ordered > rate > is-risky > charge
                a.test.yaml:8: Expected other variables:
                  risk: expected "high", but was "low"
                The instance waits at 'charge'

        0 passed, 1 failed
        """,
        report.replace(folder + folder.getFileSystem().getSeparator(), ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {payment: complete} | [{complete: pack}, {fail: charge}]          | true
          {"*": complete}     | [{complete: pack}, {fail: payment}]         | true
          {charge: complete}  | [{expect: {waitsAt: pack}}, {fail: charge}] | true
          {mail: complete}    | [{complete: pack}, {fail: charge}]          | false
          {payment: wait}     | [{complete: pack}, {fail: charge}]          | false
          {payment: complete} | [{complete: charge, index: 2}]              | false
          """)
  void shouldSayWhenALaterStepHoldsAWorkerBack(String workers, String steps, boolean isHeldBack)
      throws IOException {
    String report = run("- {name: wrong, workers: %s, steps: %s}".formatted(workers, steps));

    String note = "No worker has responded to 'charge', because a later step names it";
    assertEquals(isHeldBack, report.contains(note), report);
    assertTrue(report.endsWith("0 passed, 1 failed\n"), report);
  }

  @Test
  void shouldWarnOfResponsesThatNoScenarioUses() throws IOException {
    String report =
        run(
            """
            - name: a
              workers: {mail: {fail: down}, payment: [complete, {error: X}], drive: complete}
              mocks: {decisions: {topic: {result: 1}}}
            - name: b
              workers: {payment: {error: DECLINED}, "*": {result: {done: true}}}
            - name: c
              process: agent-desk
              workers: {Activity_1: {fail: down}, Find the answer: wait}
            """);

    assertEquals(
        """
        Warning: a.test.yaml: The worker 'mail' was never used
        Warning: a.test.yaml: The worker 'payment' used only 1 of its 2 responses
        Warning: a.test.yaml: The mock 'topic' was never used
        Warning: a.test.yaml: The worker '*' was never used
        Warning: a.test.yaml: The worker 'Activity_1' was never used, because the worker 'Find the answer' took its jobs

        3 passed, 0 failed
        """,
        report.replace(folder + folder.getFileSystem().getSeparator(), ""));
  }

  @Test
  void shouldAcceptSharedWorkersForMockedProcessesAndResultsForAllJobs() throws IOException {
    String report =
        run(
            """
            - {name: a, mocks: {processes: {delivery: complete}}, expect: {state: completed}}
            - {name: b, expect: {variables: {driver: Ada}}}
            workers: {drive: {variables: {driver: Ada}}, "*": {result: {done: true}}}
            """);

    assertEquals("2 passed, 0 failed\n", report);
  }

  @Test
  void shouldAcceptElementsOfCalledProcessesAndQualifiedOnesAsNotVisited() throws IOException {
    String report =
        run(
            """
            - {name: a, expect: {notVisited: [drive, Ask an expert]}}
            - {name: b, process: delivery, expect: {notVisited: [shop, shop/charge]}}
            """);

    assertEquals("2 passed, 0 failed\n", report);
  }

  @Test
  void shouldJudgeAWorkerOfAComputedJobTypeByAllScenariosOfTheFile() throws IOException {
    // given
    String model = Files.readString(SHOP.resolve("shop.bpmn"));
    Files.writeString(folder.resolve("shop.bpmn"), model.replace("\"payment\"", "\"=method\""));
    String file =
        """
        process: shop
        startAt: charge
        variables: {orderId: o-1, amount: 1, items: []}
        workers: {WORKER: {error: DECLINED}, "*": complete}
        scenarios:
        - {name: one, variables: {method: pay-de}}
        - {name: two, variables: {method: pay-fr}}
        """;
    var reports = new ArrayList<String>();

    // when
    for (String worker : List.of("pay-fr", "pay-rf", "transfer")) {
      Files.writeString(folder.resolve("a.test.yaml"), file.replace("WORKER", worker));
      reports.add(report(RUNNER.run(List.of(folder), "one"::equals)));
    }

    // then
    assertEquals("1 passed, 0 failed\n", reports.get(0));
    assertTrue(reports.get(1).contains("has computed it. Did you mean 'pay-"), reports::toString);
    assertTrue(reports.get(1).endsWith("0 passed, 1 failed\n"), reports::toString);
    assertTrue(
        reports.get(2).matches("(?s)Warning: .*'transfer'.*1 passed, 0 failed\n"),
        reports::toString);
  }

  private String run(String scenarios) throws IOException {
    String head =
        """
        models: '%s'
        process: shop
        variables: {orderId: o-1, amount: 20, items: [{n: 1}, {n: 2}]}
        scenarios:
        """
            .formatted(SHOP.toAbsolutePath());
    Files.writeString(folder.resolve("a.test.yaml"), head + scenarios);
    return report(RUNNER.run(List.of(folder)));
  }

  static String report(TestResults results) {
    var text = new StringWriter();
    TextReport.printFailures(results, new PrintWriter(text));
    return text.toString();
  }
}
