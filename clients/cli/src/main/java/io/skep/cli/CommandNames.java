package io.skep.cli;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lists the commands that [Terminal] runs. The launcher reads this list, so it loads neither the
/// commands nor the command-line library: a broker's start does not wait for them.
public final class CommandNames {
  /// The class of each command, relative to this package.
  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          entry("deploy", "definition.Deploy"),
          entry("convert", "move.Convert"),
          entry("start", "instance.Start"),
          entry("instances", "instance.Instances"),
          entry("instance", "instance.Instance"),
          entry("set", "instance.SetVariables"),
          entry("cancel", "instance.Cancel"),
          entry("business-id", "instance.AssignBusinessId"),
          entry("suspend", "instance.Suspend"),
          entry("resume", "instance.Resume"),
          entry("restart", "instance.Restart"),
          entry("erase", "instance.Erase"),
          entry("export", "move.ExportCommand"),
          entry("import", "move.ImportCommand"),
          entry("delete", "instance.Delete"),
          entry("operations", "batch.Operations"),
          entry("history", "instance.History"),
          entry("fail", "job.Fail"),
          entry("evaluate", "definition.Evaluate"),
          entry("decisions", "definition.Decisions"),
          entry("migrate", "instance.Migrate"),
          entry("modify", "instance.Modify"),
          entry("jobs", "job.Jobs"),
          entry("workers", "job.Workers"),
          entry("limit", "job.Limit"),
          entry("pause-jobs", "job.JobPause$Begin"),
          entry("resume-jobs", "job.JobPause$End"),
          entry("messages", "event.Messages"),
          entry("audit", "access.Audit"),
          entry("timers", "event.Timers"),
          entry("fire", "event.Fire"),
          entry("reschedule", "event.Reschedule"),
          entry("start-timers", "event.StartTimers"),
          entry("job", "job.Job"),
          entry("retry-policy", "job.RetryPolicies"),
          entry("incidents", "instance.Incidents"),
          entry("retry", "instance.Retry"),
          entry("publish", "event.Publish"),
          entry("broadcast", "event.Broadcast"),
          entry("tasks", "task.Tasks"),
          entry("task", "task.Task"),
          entry("claim", "task.Claim"),
          entry("assign", "task.Assign"),
          entry("unassign", "task.Unassign"),
          entry("complete", "job.Complete"),
          entry("directory", "access.Directory"),
          entry("member", "access.Member"),
          entry("grant", "access.Grant"),
          entry("revoke", "access.Revoke"),
          entry("why", "access.Why"),
          entry("processes", "definition.Processes"),
          entry("resources", "definition.Resources"),
          entry("status", "cluster.Status"),
          entry("cluster", "cluster.Cluster"),
          entry("durations", "statistics.Durations"),
          entry("throughput", "statistics.Throughput"),
          entry("backups", "cluster.ShowBackups"),
          entry("backup", "cluster.TakeBackup"),
          entry("scale", "cluster.Scale"),
          entry("reset-time", "cluster.ResetTime"),
          entry("login", "access.Login"),
          entry("logout", "access.Logout"),
          entry("completion", "Completion"));

  /// The part of `skep --help` that describes these commands.
  public static final String HELP =
      """
      Work with processes, over the REST API of a gateway (--address URL, else http://127.0.0.1:8080):
        deploy FILE..     Deploys processes, decisions and forms
        start PROCESS     Starts an instance
        instances         Lists instances
        instance KEY      Shows one: what it waits for, its incidents and variables
        set KEY           Sets variables; business-id KEY ID gives it a business id
        history KEY       Shows what has happened in it, in order
        cancel KEY..      Cancels instances; likewise suspend, resume, and delete for those that have ended
        operations        Lists and steers what acts on many instances: cancel, suspend, resume, delete,
                          retry, migrate and modify take a filter in place of keys
        fail KEY          Fails a job, or has it throw a BPMN error
        evaluate WHAT     Evaluates a decision or a FEEL expression; decisions lists evaluations
        migrate KEY       Has an instance go on by another version; --dry-run tells what would happen
        modify KEY        Moves, activates and terminates elements; likewise
        export [KEY..]    Writes running instances with their models to a file
        import FILE       Installs them; --from takes them from another Skep, Camunda 8, Camunda 7 or Operaton
        jobs, incidents   List jobs and what went wrong
        workers           Lists job types with their backlog, and who asks for them
        limit [TYPE]      Lists or sets limits of job types; pause-jobs and resume-jobs hold jobs back
        messages          Lists published messages; --why KEY tells why one met nobody
        timers            Lists timers that are set
        audit             Lists who changed what and when, and who was refused
        retry KEY         Tries again what went wrong
        publish MESSAGE   Publishes a message; broadcast SIGNAL broadcasts a signal
        tasks             Lists tasks for people; claim KEY USER and complete KEY work on them
        task KEY          Shows a task, or changes its dates; assign KEY USER and unassign KEY
        processes         Lists what is deployed
        resources         Lists deployed files with time and author, or downloads one
        durations PROCESS Shows how long instances and elements take; throughput, how many there are
        status            Shows brokers and partitions; cluster tells how they, exporters and backups are
        backup [ID]       Takes a backup, over the Monitoring API of a broker (--monitoring URL, else
                          http://127.0.0.1:9600); backups lists them
        scale             Adds and removes brokers, replicas and partitions, likewise
        reset-time        Sets the time of partitions back after a wrong clock, likewise
        login, logout     Sign in at the identity provider, and out again
        completion        Writes a script for the shell, to complete these names
      Each of these tells more with --help.
      """;

  /// Those that the program around [Terminal] takes.
  public static final List<String> OF_THE_PROGRAM =
      List.of("broker", "gateway", "config", "bench", "restore", "user", "version", "help");

  private CommandNames() {}

  /// Whether a word is the name of a command.
  public static boolean has(String word) {
    return CLASSES.containsKey(word);
  }

  public static Set<String> all() {
    return CLASSES.keySet();
  }

  static Class<?> type(String name) {
    try {
      return Class.forName(CommandNames.class.getPackageName() + "." + CLASSES.get(name));
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException("Expected a class for the command " + name, e);
    }
  }
}
