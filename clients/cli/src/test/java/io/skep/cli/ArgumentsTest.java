package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Invalid arguments end a command with exit code 2 before it sends a request.
class ArgumentsTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  private static final Pattern ADVICE = Pattern.compile("\\b(Add|add|Use|use) ");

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
          start order -v [1]                     | Write the variables as a JSON object
          start order -v {                       | Write the variables as a JSON object
          start order -v @/not/there             | Cannot read the variables in '/not/there'
          start order -s =1                      | Use NAME=VALUE
          instance set 5                         | Add the variables to set
          instance cancel -y --tag a --incidents= | Add true or false after --incidents=
          instance a^b                           | is not a verb
          instance 7                             | is not a verb
          instance history ''                    | Add the key or the business ID
          start a --process-version 0            | Use a version of 1 or higher
          instnce                                | Did you mean: skep instance
          deploy /not/there                      | read '/not/there': there is no such file
          cluster status --address ftp://x       | is not an address
          task set 7 --due Friday                | option '--due': 'Friday' is not a time
          process throughput --last=week         | option '--last': 'week' is not a duration
          process throughput --every=0s          | option '--every': use a duration above 0
          process throughput --from=monday       | option '--from': 'monday' is not a time
          process throughput --version=1         | Add a process ID to use --version
          process throughput --from=2026-01-01 --last=1d | Use either --from or --last
          worker list --last 90s                 | Use whole minutes
          worker list --last 2w                  | up to 7d
          instance list a --process b            | Use either PROCESS or --process
          instance list -w a=1,b=2               | Use one --where per condition
          instance import                        | Name one file, or use --from
          instance import http://127.0.0.1       | Add the type of source
          instance import --from nothing x       | Use one of skep
          instance import --from skep x --suspend-source --delete-source | not both
          instance import f --process=           | one is empty
          instance import f --allow-gaps         | Use --allow-gaps only with --from records
          instance import --from skep x --index-prefix z | with --from elasticsearch
          instance export 1 --process p          | not both
          instance export --state completed      | running instances
          start a --version-tag=                 | Add a value for --version-tag
          start a --version-tag b --process-version 1 | not both
          process set-rollout a --version 2      | Add one of --percent
          process set-rollout a --percent 101    | is not a percentage
          process set-rollout a --guard 0.125    | at most two decimals
          process set-rollout a --condition=     | Add a value for --condition
          process set-rollout a --no-condition   | Add --percent
          process set-rollout a --min-instances 5 | Add --guard
          process set-rollout a --guard 1 --no-guard | not both
          process set-rollout a --condition b --no-condition | not both
          process show-rollout a --since monday  | option '--since': 'monday' is not a time
          process promote a --and-migrate        | Add --yes to confirm the migration
          process rollback a --dry-run           | Add --and-migrate
          """)
  void shouldSayWhatIsWrong(String line, String message) {
    String error = errorOf(line);

    assertTrue(error.contains(message), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "instance migrate",
        "instance migrate 5 --process order",
        "instance migrate 5 --version 2",
        "instance migrate --process order",
        "instance migrate 5 --map pay",
        "instance modify 5",
        "instance modify 5 --move pay=",
        "instance modify 5 --terminate pay -s a=1",
        "instance modify --process order --terminate pay",
        "worker set-limit pay --period soon",
        "job pause",
        "job resume --type a --process b",
        "timer reschedule 7",
        "timer reschedule 7 --by 1h --to 2030-01-02",
        "access grant ada message * read",
        "access grant tenant:blue message * read",
        "access add-member group:a group:b",
        "access remove-member group:a user:..",
        "access explain user:ada message read",
        "access list people"
      })
  void shouldRejectIncompleteOrConflictingArguments(String line) {
    String error = errorOf(line);

    assertTrue(ADVICE.matcher(error).find(), error);
  }

  @Test
  void shouldRejectAGrantWithoutPermissions() {
    String error = errorOf("access grant user:ada message *");

    assertTrue(error.startsWith("Missing required parameter"), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "instance cancel -y",
        "instance cancel -y ''",
        "instance cancel -y --process ''",
        "instance cancel -y --process *",
        "instance cancel -y -b ''",
        "instance cancel -y -b ** --process *",
        "instance delete -y --state ALL",
        "instance delete -y --tag ''",
        "incident retry -y --error ''",
        "instance suspend -y -w ''",
        "instance cancel 5 --process order",
        "instance cancel 5 --all",
        "instance cancel -y -b ?*",
        "instance cancel -y -w state!=paid,amount>100",
        "timer fire",
        "timer fire 7 --all",
        "timer fire --process * --yes",
        "timer fire -y --process ''",
        "timer fire -y --tenant ''",
        "timer reschedule --by 1d -y --element ''",
        "instance delete -y --ended-before yesterday",
        "incident retry --all --retries 2",
        "instance migrate --tag a --version 1",
        "instance list amount=5"
      })
  void shouldRejectASelectionThatMayBeAnAccident(String line) {
    String error = errorOf(line);

    assertTrue(ADVICE.matcher(error).find(), error);
  }
}
