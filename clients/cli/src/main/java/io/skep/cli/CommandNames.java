package io.skep.cli;

import static java.util.Map.entry;

import java.util.HashSet;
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
          entry("replay", "definition.Replay"),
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
          entry("recover", "cluster.Recover"),
          entry("reset-time", "cluster.ResetTime"),
          entry("login", "access.Login"),
          entry("logout", "access.Logout"),
          entry("completion", "Completion"));

  /// The commands of modules that depend on this one, with the full names of their classes. They
  /// exist only if their module is on the class path.
  private static final Map<String, String> TOOLS =
      Map.ofEntries(
          entry("check", "io.skep.devtools.check.Check"),
          entry("dev", "io.skep.devtools.dev.Dev"),
          entry("test", "io.skep.devtools.scenario.TestCommand"));

  /// The part of `skep --help` that describes these commands.
  public static final String HELP =
      """
      Models:
        check FILE..      Checks models for errors and deadlocks, without a broker
        test [PATH..]     Runs test scenarios without a broker, or saves an instance as one
        dev [FOLDER]      Starts a temporary broker, and checks, deploys and tests on each save
        deploy FILE..     Deploys processes, decisions and forms
        replay FILE..     Shows what changed models would have done to ended instances
        processes         Lists deployed processes
        resources         Lists or downloads deployed files
        evaluate INPUT    Evaluates a decision or a FEEL expression
        decisions         Lists decision evaluations

      Process instances:
        start PROCESS     Starts an instance
        instances         Lists instances
        instance KEY      Shows an instance with its incidents, wait states and variables
        history KEY       Shows the timeline of an instance
        set KEY           Sets variables
        business-id KEY ID
                          Assigns a business ID
        incidents         Lists incidents
        retry KEY         Resolves an incident and retries the failed step
        cancel KEY..      Cancels instances
        suspend KEY..     Suspends instances
        resume KEY..      Resumes suspended instances
        migrate KEY       Migrates an instance to another version or process
        modify KEY        Moves tokens, and activates and terminates elements
        restart KEY..     Restarts finished instances
        delete KEY..      Deletes finished instances from the history
        erase KEY..       Erases finished instances from the history and from all files
        operations        Lists and controls batch operations, which use a filter instead of keys
        durations PROCESS Shows the durations of instances and elements
        throughput        Shows the number of instances and incidents over time

      Jobs and user tasks:
        jobs              Lists jobs
        job KEY           Shows a job, or ends its backoff
        complete KEY      Completes a job or a user task
        fail KEY          Fails a job, or throws a BPMN error for it
        workers           Lists job types with their backlog and workers
        limit [TYPE]      Lists or sets job limits
        retry-policy [TYPE]
                          Lists or sets retry policies
        pause-jobs        Pauses job activation for a job type or a process
        resume-jobs       Resumes job activation
        tasks             Lists user tasks
        task KEY          Shows a user task, or changes its dates or priority
        claim KEY USER    Assigns an unassigned user task
        assign KEY USER   Assigns a user task, replacing any current assignee
        unassign KEY      Removes the assignee of a user task

      Messages, signals and timers:
        publish MESSAGE   Publishes a message
        messages          Lists published messages, or explains why one was not correlated
        broadcast SIGNAL  Broadcasts a signal
        timers            Lists scheduled timers
        fire KEY          Fires a timer now
        reschedule KEY    Changes the due date of a timer
        start-timers      Pauses or resumes the timer start events of a process

      Access:
        login             Signs in at the identity provider
        logout            Signs out
        directory         Lists users, groups, roles and other identity data
        member            Adds a member to a group, role or tenant, or removes one
        grant             Grants permissions
        revoke KEY        Deletes an authorization
        why OWNER         Explains an owner's permissions
        audit             Lists audit log entries

      Moving between engines:
        convert FILE..    Converts Camunda 7 and Operaton models
        export [KEY..]    Exports running instances and their models to a file
        import FILE       Imports instances from a file, Skep, Camunda 8, Camunda 7 or Operaton

      Cluster:
        status            Shows brokers and partitions
        cluster           Shows the health of brokers, partitions, exporters and backups
        backup [ID]       Takes a backup
        backups           Lists, checks, verifies or deletes backups
        scale             Adds and removes brokers, replicas and partitions
        recover           Makes the surviving brokers the cluster after a lost majority
        reset-time        Resets partition time after a wrong clock

      Shell:
        completion        Prints a completion script for bash and zsh

      Client commands use a gateway's REST API (--address URL, default http://127.0.0.1:8080). The commands
      backup, backups, scale, recover and reset-time use a broker's Monitoring API (--monitoring URL,
      default http://127.0.0.1:9600). Run 'skep COMMAND --help' for the options of a client command.
      """;

  /// Those that the program around [Terminal] takes.
  public static final List<String> OF_THE_PROGRAM =
      List.of("broker", "gateway", "config", "bench", "restore", "user", "version", "help");

  private CommandNames() {}

  /// Whether a word is the name of a command.
  public static boolean has(String word) {
    return CLASSES.containsKey(word) || isInstalled(word);
  }

  public static Set<String> all() {
    var all = new HashSet<>(CLASSES.keySet());
    for (String name : TOOLS.keySet()) if (isInstalled(name)) all.add(name);
    return all;
  }

  private static boolean isInstalled(String name) {
    String type = TOOLS.get(name);
    return type != null
        && CommandNames.class.getResource("/" + type.replace('.', '/') + ".class") != null;
  }

  static Class<?> type(String name) {
    try {
      if (TOOLS.containsKey(name)) return Class.forName(TOOLS.get(name));
      return Class.forName(CommandNames.class.getPackageName() + "." + CLASSES.get(name));
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException("Expected a class for the command " + name, e);
    }
  }
}
