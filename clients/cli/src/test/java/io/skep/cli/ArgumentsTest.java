package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Invalid arguments end a command with exit code 2 before it sends a request.
class ArgumentsTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  private String errorOf(String line) {
    Result result = shell.run(line);
    assertEquals(Terminal.MISUSED, result.code(), result::toString);
    assertEquals(List.of(), server.requests);
    return result.err();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start order -v [1]                     | Expected variables as a JSON object
          start order -v {                       | Expected variables as a JSON object
          start order -v @/not/there             | Expected variables in '/not/there'
          start order -s =1                      | Expected NAME=VALUE
          set 5                                  | Expected variables to set
          cancel five                            | Expected a whole number
          cancel -y --tag a --incidents=         | Expected true or false after --incidents=
          instance a^b                           | expected a whole number
          start a --process-version 0            | Expected a version of 1 or higher
          instnces                               | Did you mean: skep instance list
          deploy /not/there                      | read '/not/there', but there is no such file
          status --address ftp://x               | Expected an address such as
          task 7 --due Friday                    | Expected --due to be a time, but got 'Friday'
          throughput --last=week                 | Expected --last such as
          throughput --every=0s                  | Expected --every such as
          throughput --from=monday               | Expected --from such as
          throughput --version=1                 | Expected a process ID with --version
          throughput --from=2026-01-01 --last=1d | Expected either
          import                                 | Expected one file, or --from
          import http://127.0.0.1                | Specify the type of source
          import --from nothing x                | Expected one of skep
          import --from skep x --suspend-source --delete-source | but got both
          import f --process=                    | one is empty
          import f --allow-gaps                  | Expected --allow-gaps only with --from records
          import --from skep x --index-prefix z  | with --from elasticsearch
          export 1 --process p                   | but got both
          export --state completed               | running instances
          """)
  void shouldSayWhatIsWrong(String line, String message) {
    String error = errorOf(line);

    assertTrue(error.contains(message), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "migrate",
        "migrate 5 --process order",
        "migrate 5 --version 2",
        "migrate --process order",
        "migrate 5 --map pay",
        "modify 5",
        "modify 5 --move pay=",
        "modify 5 --terminate pay -s a=1",
        "modify --process order --terminate pay",
        "limit --rate 1",
        "limit pay --rate 1 --remove",
        "limit pay --period soon",
        "pause-jobs",
        "resume-jobs --type a --process b",
        "reschedule 7",
        "reschedule 7 --by 1h --to 2030-01-02",
        "start-timers pause p --catch-up",
        "retry-policy --backoff 1s",
        "retry-policy pay --backoff 1s --remove",
        "messages paid --why 7",
        "grant ada message * read",
        "grant tenant:blue message * read",
        "member group:a group:b",
        "member group:a user:.. --unassign",
        "why user:ada message read",
        "directory people"
      })
  void shouldRejectIncompleteOrConflictingArguments(String line) {
    String error = errorOf(line);

    assertTrue(error.startsWith("Expected"), error);
  }

  @Test
  void shouldRejectAGrantWithoutPermissions() {
    String error = errorOf("grant user:ada message *");

    assertTrue(error.startsWith("Missing required parameter"), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel -y",
        "cancel -y ''",
        "cancel -y --process ''",
        "cancel -y --process *",
        "cancel -y -b ''",
        "cancel -y -b ** --process *",
        "delete -y --state ALL",
        "delete -y --tag ''",
        "retry -y --error ''",
        "suspend -y -w ''",
        "cancel 5 --process order",
        "cancel 5 --all",
        "cancel -y -b ?*",
        "cancel -y -w state!=paid,amount>100",
        "fire",
        "fire 7 --all",
        "fire --process * --yes",
        "fire -y --process ''",
        "fire -y --tenant ''",
        "reschedule --by 1d -y --element ''",
        "delete -y --ended-before yesterday",
        "retry --all --retries 2",
        "operations --stop",
        "operations 7 --stop --pause",
        "migrate --tag a --version 1",
        "instances amount=5"
      })
  void shouldRejectASelectionThatMayBeAnAccident(String line) {
    String error = errorOf(line);

    assertTrue(error.startsWith("Expected"), error);
  }
}
