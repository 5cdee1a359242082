package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep process durations`, `skep process throughput` and `skep instance export-csv`.
@Tag("slow")
@Tag("cli")
class StatisticsCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static final String STATISTICS = "POST /v2/process-definitions/statistics/";

  private List<String> keys;

  /// Version 2 of `order` gets one completed, one cancelled and one active instance with an
  /// incident.
  @BeforeEach
  void runInstances() {
    skep.deploy(process("order", task("pay")));
    skep.start("order");
    skep.deploy(Models.ORDER);
    keys = skep.startThree("order");
    skep.ok("job complete " + skep.jobOf(keys.get(0)));
    skep.ok("job complete " + skep.jobOf(keys.get(0)));
    skep.ok("instance cancel " + keys.get(1));
    skep.ok("job fail " + skep.jobOf(keys.get(2)));
  }

  @Test
  void shouldCountTheInstancesAndElementsOfAVersion() {
    List<String> lines =
        rows(skep.ok("process durations order --version=2 --to=2100-01-01 --from=2020-01-01"));

    String times = "( \\d[\\dhms. ]*){3}";
    assertTrue(lines.stream().anyMatch(line -> line.matches("2 1 1 1 1" + times)), lines::toString);
    assertTrue(
        lines.stream().anyMatch(line -> line.matches("pay 1 1 1 1" + times)), lines::toString);
    assertFalse(lines.stream().anyMatch(line -> line.matches("(1|all) .*")), lines::toString);
  }

  @Test
  void shouldShowTheSlowestElementFirstAndWhatIsMissing() {
    skep.proxy.on(
        STATISTICS + "durations",
        skep.patched(
            """
        {'versions': [{'medianMs': 60000, 'p95Ms': 9000000, 'maxMs': null}],
         'elements': [{'elementId': 'a', 'medianMs': null}, {'elementId': 'b', 'medianMs': 0}, {'elementId': 'c', 'medianMs': 1250}],
         'oldestEndDate': '2020-03-01T12:00:00.000Z'}"""));

    assertEquals(
        """
        From 2020-02-29 00:00:00 UTC to 2020-03-02 00:00:00 UTC
        The history has no instance that ended before 2020-03-01 12:00:00 UTC

        VERSION  COMPLETED  CANCELED  ACTIVE  INCIDENTS  MEDIAN  P95     MAX
        2        0          0         1       0          1m      2h 30m

        ELEMENT  COMPLETED  CANCELED  ACTIVE  INCIDENTS  MEDIAN  P95  MAX
        c        0          0         1       0          1.25s
        b        0          0         1       0          0ms
        a        0          0         1       0
        """,
        skep.ok("process durations order --version=2 --last=2d --to=2020-03-02"));
  }

  @Test
  void shouldMarkThePeriodOfADeletedInstanceForItsProcessOnly() {
    // given
    skep.deploy(process("other", task("pay")));
    assertFalse(skep.json("process durations order").get("isIncomplete").asBoolean());

    // when
    skep.ok("instance delete --yes " + keys.get(0));

    // then
    String warning = "Incomplete: deleted instances that ran between";
    assertTrue(skep.ok("process durations order").contains(warning));
    List<String> lines = rows(skep.ok("process throughput"));
    assertTrue(lines.contains("all 3 0 1 1 incomplete"), lines::toString);
    assertTrue(lines.getLast().startsWith(warning), lines::toString);
    assertFalse(skep.json("process durations other").get("isIncomplete").asBoolean());
    assertFalse(skep.json("process durations order --to=1h").get("isIncomplete").asBoolean());
  }

  /// Starts an instance of `order` whose variable `customer` has the member `zip`.
  private String startWithZip(Object json) {
    String body =
        "{'processDefinitionId':'order','tenantId':'<default>','variables':{'customer':{'zip':%s}}}"
            .formatted(json);
    return skep.post("/v2/process-instances", body).get("processInstanceKey").asText();
  }

  @Test
  void shouldShowEveryValueOfAMember() {
    // given
    for (int zip = 101; zip <= 152; zip++) startWithZip(zip);
    skep.ok("instance cancel " + startWithZip(152));

    // when
    List<String> lines = rows(skep.ok("process durations order --group-by=customer.zip"));

    // then
    assertEquals(51, lines.stream().filter(line -> line.matches("1\\d\\d 1 0 0 0")).count());
    assertTrue(lines.contains("152 2 0 1 0"), lines::toString);
    assertTrue(lines.getLast().startsWith("not set 4 1 1 1"), lines::toString);
  }

  @Test
  void shouldShowTheShareOnTime() {
    // given
    String target =
        "<extensionElements><zeebe:properties><zeebe:property name='skep.targetTime' value='PT1H'/></zeebe:properties></extensionElements>";
    skep.deploy(process("quick", target, task("pay")));
    skep.ok("job complete " + skep.jobOf(skep.start("quick")));
    skep.start("quick");

    // when
    List<String> lines = rows(skep.ok("process durations quick"));

    // then
    assertTrue(lines.stream().anyMatch(line -> line.endsWith("100% (1 of 1)")), lines::toString);
    assertTrue(skep.ok("process durations quick --csv").contains(",1,1,false\r\n"));
    assertFalse(skep.ok("process durations order").contains("ON TIME"));
  }

  @Test
  void shouldPrintEachTableAsCsv() {
    // given
    skep.ok("instance cancel " + startWithZip("'=1+1'"));

    // when
    String durations = skep.ok("process durations order --csv");
    String groups = skep.ok("process durations order --group-by=customer.zip --german");
    String buckets = skep.ok("process throughput --csv --last=1h --to=2020-03-02 --every=1h");

    // then
    assertTrue(durations.contains("\r\nversion,1,<default>,0,0,1,0,,,,,,false\r\n"), durations);
    assertTrue(durations.contains("\r\nelement,pay,,1,2,2,1,"), durations);
    assertTrue(groups.startsWith("\uFEFFkind;value;started;"), groups);
    assertTrue(groups.contains("\r\nVALUE;\"'=1+1\";1;0;1;0;;;"), groups);
    assertEquals(
        """
        from,started,completed,canceled,incidents,isIncomplete\r
        2020-03-01T23:00:00Z,0,0,0,0,false\r
        """,
        buckets);
    assertEquals(2, skep.run("process throughput --csv --json").code());
  }

  @Test
  void shouldExportEndedInstancesAndMarkAnIncompletePeriod(@TempDir Path folder) throws Exception {
    // given
    skep.ok("instance cancel " + startWithZip("'01067'"));
    skep.ok("instance cancel " + startWithZip(12.5));
    String export = "instance export-csv --process=order --column=customer.zip";
    Path file = folder.resolve("ended.csv");

    // when
    List<String> whole = skep.ok(export).lines().toList();
    skep.ok("instance delete --yes " + keys.get(0));
    var thinned = skep.run(export + " --german --ended-after=1h -o '" + file + "'");

    // then
    assertEquals(5, whole.size(), whole::toString);
    assertTrue(
        whole.get(1).matches(keys.get(0) + ",order,2,<default>,,COMPLETED,.*Z,\\d+\\.\\d+,false,"),
        whole::toString);
    assertTrue(whole.get(3).endsWith(",false,01067"), whole::toString);
    assertTrue(thinned.err().contains("Incomplete: deleted instances"), thinned::toString);
    List<String> german = Files.readAllLines(file);
    assertEquals(4, german.size(), german::toString);
    assertTrue(german.get(2).endsWith(";WAHR;\"'01067\""), german::toString);
    assertTrue(
        german.get(3).matches(".*;\\d\\d\\.\\d\\d\\.\\d{4} [\\d:]{8};\\d+,\\d+;WAHR;12,5"),
        german::toString);
    assertEquals(1, skep.ok(export + " --period=last-quarter").lines().count());
  }

  @Test
  void shouldWarnOfAnUnknownProcessInAnExport() {
    // when
    var typo = skep.run("instance export-csv --process=ordr");
    var known = skep.run("instance export-csv --process=order --period=last-quarter");

    // then
    assertEquals(0, typo.code(), typo::toString);
    assertTrue(
        typo.err().contains("no deployed process with the ID 'ordr'. Did you mean 'order'?"),
        typo::toString);
    assertEquals(-1, known.err().indexOf("Warning"), known::toString);
    assertEquals(skep.ok("instance export-csv --process=order --period=last-quarter"), typo.out());
  }

  @Test
  void shouldBeginRowsAtRoundTimes() {
    List<String> lines = rows(skep.ok("process throughput --last=1d --to=2020-03-02T10:20+01:00"));

    assertEquals(
        List.of(
            "FROM (UTC) STARTED COMPLETED CANCELED INCIDENTS",
            "2020-03-01 09:00:00 UTC 0 0 0 0",
            "2020-03-01 10:00:00 UTC 0 0 0 0"),
        lines.subList(0, 3));
  }

  @Test
  void shouldSumTheRows() {
    String line = "process throughput --last=3d --to=" + Instant.now().plus(Duration.ofDays(1));

    List<String> lines = rows(skep.ok(line));

    assertTrue(lines.contains("all 4 1 1 1"), lines::toString);
    skep.proxy.on(
        STATISTICS + "throughput",
        skep.patched("{'buckets':[{'started':2,'incidents':1},{'started':3,'completed':4}]}"));
    assertTrue(rows(skep.ok(line)).contains("all 5 4 0 1"));
  }
}
