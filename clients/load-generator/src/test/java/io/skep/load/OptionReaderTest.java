package io.skep.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.load.Options.Pace;
import io.skep.load.Options.UsageException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionReaderTest {
  @Test
  void shouldTakeAUserFromTheEnvironment() {
    var environment =
        Map.of("CAMUNDA_BASIC_AUTH_USERNAME", "ada", "CAMUNDA_BASIC_AUTH_PASSWORD", "a:b");
    assertEquals("ada:a:b", OptionReader.read(List.of(), environment).target().user());
  }

  @Test
  void shouldLoadTheUsualGatewayIfNothingIsSaid() {
    // when
    Options options = read("");

    // then
    assertEquals(Scenario.TASK, options.scenario());
    assertEquals("127.0.0.1:26500", options.target().address());
    assertEquals(1, options.target().connections());
    assertEquals(new Pace.Closed(64), options.pace());
    assertEquals(Duration.ofSeconds(10), options.warmUp());
    assertEquals(Duration.ofSeconds(20), options.duration());
    assertNull(options.json());
    assertNull(options.plot());
  }

  @Test
  void shouldReadDurationsWithUnits() {
    assertEquals(Duration.ofMinutes(90), read("--duration 1h30m").duration());
    assertEquals(Duration.ofMinutes(90), read("--duration 1.5h").duration());
    assertEquals(Duration.ofMinutes(2), read("--duration 2minutes").duration());
    assertEquals(Duration.ofDays(1), read("--duration 1d").duration());
    assertEquals(Duration.ofSeconds(5), read("--warm-up PT5S").warmUp());
  }

  @Test
  void shouldTakeValuesInBothForms() {
    // when
    Options options =
        read(
            "--scenario task --address=[::1]:1 --rate 0.5 --in-flight=9 --warm-up 0 --duration=3"
                + " --jobs=stream --variables-bytes 7 --connections=2 --process x --tls"
                + " --json=a.json --plot b.svg");

    // then
    assertEquals(
        new Options(
            Scenario.TASK,
            new Options.Target(Options.Protocol.GRPC, "::1", 1, 2, true, null, null, false),
            null,
            new Pace.Open(0.5, 9),
            Duration.ZERO,
            Duration.ofSeconds(3),
            true,
            7,
            0,
            0,
            "x",
            Path.of("a.json"),
            Path.of("b.svg")),
        options);
    assertEquals("[::1]:1", options.target().address());
  }

  @Test
  void shouldCompleteUserTasksByRest() {
    assertNull(read("--protocol rest").rest());
    assertEquals("127.0.0.1:8080", read("--scenario realistic").rest().address());
    assertEquals(
        "a:1", read("--scenario realistic --protocol rest --address a:1").rest().address());
    assertEquals(
        "b:2", read("--scenario realistic --address a:1 --rest-address b:2").rest().address());
  }

  @Test
  void shouldKeepManyOrdersWaitingUnlessTold() {
    assertEquals(100_000, read("--scenario lasting").waiting());
    assertEquals(4096, read("--scenario lasting").variablesBytes());
    assertEquals(0, read("--scenario lasting --waiting 0").waiting());
  }

  @Test
  void shouldUseRestForLastingOrdersOnlyToSearch() {
    assertNull(read("--scenario lasting --address a:1").rest());
    assertNull(read("--scenario lasting --searchers 0 --rest-address b:2").rest());
    assertEquals(
        "b:2", read("--scenario lasting --searchers 1 --rest-address b:2").rest().address());
    assertEquals(
        "a:1",
        read("--scenario lasting --searchers 1 --protocol rest --address a:1").rest().address());
  }

  @Test
  void shouldAllowMoreInFlightIfTheRateIsGiven() {
    assertEquals(new Pace.Open(200, 4096), read("--rate 200").pace());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--scenario tasks | Use create or task or result or ten-tasks or realistic or lasting for --scenario, not 'tasks'",
        "--address localhost | Use --address as HOST:PORT, such as 127.0.0.1:26500, not 'localhost'",
        "--address http://a:1 | Use --address as HOST:PORT, such as 127.0.0.1:26500, not 'http://a:1'",
        "--address a:x | Use a port from 1 to 65535 for --address, not 'x'",
        "--address a:65536 | Use a port from 1 to 65535 for --address, not '65536'",
        "--duration 0 | Use whole seconds from 1s to 1d for --duration, such as 30s or 5m, not '0'",
        "--warm-up 2d | Use whole seconds from 0s to 1d for --warm-up, such as 30s or 5m, not '2d'",
        "--in-flight 0 | Use a number from 1 to 100000 for --in-flight, not '0'",
        "--rate NaN | Use operations per second, 0.01 to 1000000, for --rate, not 'NaN'",
        "--rate 0 | Use operations per second, 0.01 to 1000000, for --rate, not '0.0'",
        "--jobs push | Use poll or stream for --jobs, not 'push'",
        "--scenario create --jobs poll | Use --jobs with a scenario that has a worker, not create",
        "--protocol soap | Use grpc or rest for --protocol, not 'soap'",
        "--protocol rest --jobs stream | Use --jobs poll with --protocol rest. Only gRPC can stream",
        "--rest-address a:1 | Use --address for task over grpc. --rest-address is only for the realistic and lasting scenarios over grpc",
        "--scenario realistic --rest-address a | Use --rest-address as HOST:PORT, such as 127.0.0.1:8080, not 'a'",
        "--scenario realistic --address a:1 | Add --rest-address to --address, because gRPC cannot complete the user task of the realistic scenario",
        "--waiting 5 | Use --waiting with --scenario lasting, not task",
        "--scenario realistic --searchers 1 | Use --searchers with --scenario lasting, not realistic",
        "--scenario lasting --waiting -1 | Use a number from 0 to 10000000 for --waiting, not '-1'",
        "--scenario lasting --searchers 101 | Use a number from 0 to 100 for --searchers, not '101'",
        "--scenario lasting --searchers 1 --address a:1 | Add --rest-address to --address, because gRPC cannot search",
        "--process 1 | Use letters, digits, '_', '.' or '-', a letter first, for --process, not '1'",
        "--tls=maybe | Invalid value for option '--tls': 'maybe' is not a boolean",
        "--ca no-such.pem | Cannot read the PEM file no-such.pem of --ca",
        "--json | Missing required parameter for option '--json' (FILE)",
        "--json= | Add a file for --json",
        "--rate 1 --rate=2 | option '--rate' (N) should be specified only once",
        "--adress a:1 | Unknown options: '--adress', 'a:1'",
      })
  void shouldSayWhatMakesNoSense(String arguments, String message) {
    // when
    var failure = assertThrows(UsageException.class, () -> read(arguments));

    // then
    assertEquals(message, failure.getMessage());
  }

  private static Options read(String arguments) {
    return OptionReader.read(
        arguments.isEmpty() ? List.of() : List.of(arguments.split(" ")), Map.of());
  }
}
