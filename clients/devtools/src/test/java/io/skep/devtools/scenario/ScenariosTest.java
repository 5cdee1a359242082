package io.skep.devtools.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.devtools.ToolShell;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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

    assertEquals("14 passed, 0 failed\n", report);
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
          workers: {paymnet: complete}, expect: {state: completed} | The worker 'paymnet' was not used. Did you mean 'payment'?
          mocks: {decisions: {rsik: {result: high}}}, expect: {visited: review} | The mock 'rsik' was not used. Did you mean 'risk'?
          mocks: {processes: {delivry: complete}}, expect: {state: completed} | The mock 'delivry' was not used. Did you mean 'delivery'?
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

  private static String report(TestResults results) {
    var text = new StringWriter();
    TextReport.printFailures(results, new PrintWriter(text));
    return text.toString();
  }
}
