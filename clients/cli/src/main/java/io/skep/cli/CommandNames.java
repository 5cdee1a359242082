package io.skep.cli;

import static io.skep.cli.CommandEntry.command;

import java.util.List;

/// Declares the commands that [Terminal] runs, in the order of the help. `GrammarTest` has the
/// rules for their names and options.
///
/// The launcher reads this table, so it loads neither the commands nor the command-line library: a
/// broker's start does not wait for them.
public final class CommandNames {
  private static final List<CommandEntry> ALL =
      List.of(
          command(
              "init",
              "io.skep.devtools.init.Init",
              "Creates a project with a process, a form, scenarios and a worker"),
          command(
              "check",
              "io.skep.devtools.check.Check",
              "Checks models for errors and deadlocks, without a broker"),
          command(
              "test",
              "io.skep.devtools.scenario.TestCommand",
              "Runs test scenarios without a broker, or saves an instance as one"),
          command(
              "dev",
              "io.skep.devtools.dev.Dev",
              "Starts a temporary broker, and checks, deploys and tests on each save"),
          command("deploy", "definition.Deploy", "Deploys processes, decisions and forms"),
          command("start", "instance.Start", "Starts a process instance"),
          command("evaluate", "definition.Evaluate", "Evaluates a decision or a FEEL expression"),
          command(
              "replay",
              "definition.Replay",
              "Shows what changed models would have done to ended instances"),
          command("convert", "move.Convert", "Converts Camunda 7 and Operaton models"),
          command("release list", "rollout.ListReleases", "Lists releases, newest first"),
          command(
              "release show",
              "rollout.ShowRelease",
              "Shows the members and the rollout of a release, and compares versions"),
          command(
              "release stage",
              "definition.StageRelease",
              "Deploys files as a release that gets no instances yet"),
          command(
              "release roll-out",
              "rollout.RollOutRelease",
              "Gives a release a share of the new instances"),
          command("release promote", "rollout.PromoteRelease", "Makes a release the default"),
          command(
              "release rollback",
              "rollout.RollBackRelease",
              "Withholds a release or a plain deployment, and ends its rollout"),
          command(
              "release list-policies",
              "rollout.StagingPolicies$ListAll",
              "Lists the processes whose plain deployments are staged"),
          command(
              "release add-policy",
              "rollout.StagingPolicies$Add",
              "Stages the plain deployments of a process"),
          command(
              "release remove-policy",
              "rollout.StagingPolicies$Remove",
              "Removes the staging policy of a process"),
          command("process list", "definition.Processes", "Lists deployed processes"),
          command(
              "process show",
              "definition.ShowProcess",
              "Shows the versions of a process with their running instances"),
          command(
                  "process list-files",
                  "definition.Resources",
                  "Lists deployed files with their deployment time and author")
              .taking("[ID] [--kind] [--limit]"),
          command(
              "process list-affected",
              "io.skep.devtools.rules.ListAffected",
              "Lists processes and decisions whose earlier model rules affect a result"),
          command("process download", "definition.Resources", "Downloads a deployed file")
              .taking("--download=KEY [--to]"),
          command("process delete", "definition.DeleteProcess", "Deletes a process or one version"),
          command(
              "process delete-versions",
              "io.skep.devtools.versions.DeleteVersions",
              "Deletes the old versions of processes that are not in use"),
          command(
              "process durations",
              "statistics.Durations",
              "Shows the durations of instances and elements"),
          command(
              "process throughput",
              "statistics.Throughput",
              "Shows the number of instances and incidents over time"),
          command(
              "process list-usage",
              "definition.Usage",
              "Lists the time, active elements and bytes of each process"),
          command(
              "process pause",
              "definition.ProcessPause$Begin",
              "Stops all starts, steps, timers and jobs of a process"),
          command("process resume", "definition.ProcessPause$End", "Resumes a paused process"),
          command(
              "process list-rollouts",
              "rollout.ListRollouts",
              "Lists rollouts, and staged and rolled-back versions"),
          command(
              "process show-rollout",
              "rollout.ShowRollout",
              "Shows the rollout of a process, and compares two versions"),
          command(
              "process set-rollout",
              "rollout.SetRollout",
              "Gives a staged version a share of the new instances"),
          command("process promote", "rollout.Promote", "Makes a newer version the default"),
          command(
              "process rollback",
              "rollout.Rollback",
              "Ends a rollout, or makes an earlier version the default"),
          command(
                  "decision list",
                  "definition.Decisions",
                  "Lists decision evaluations with their matched rules, newest first")
              .taking("[--decision] [--instance] [--tenant] [--failed] [--limit]"),
          command(
                  "decision show",
                  "definition.Decisions",
                  "Shows an evaluation with its inputs and matched rules")
              .taking("--evaluation=KEY"),
          command("instance list", "instance.Instances", "Lists process instances"),
          command(
              "instance show",
              "instance.Instance",
              "Shows an instance with its incidents, wait states and variables"),
          command("instance history", "instance.History", "Shows the timeline of an instance"),
          command("instance set", "instance.SetVariables", "Sets variables"),
          command("instance set-business-id", "instance.AssignBusinessId", "Assigns a business ID"),
          command("instance cancel", "instance.Cancel", "Cancels instances"),
          command("instance suspend", "instance.Suspend", "Suspends instances"),
          command("instance resume", "instance.Resume", "Resumes suspended instances"),
          command(
              "instance migrate",
              "instance.Migrate",
              "Migrates instances to another version or process"),
          command(
              "instance modify",
              "instance.Modify",
              "Moves tokens, and activates and terminates elements"),
          command("instance restart", "instance.Restart", "Restarts finished instances"),
          command(
              "instance delete", "instance.Delete", "Deletes finished instances from the history"),
          command(
                  "instance erase",
                  "instance.Erase",
                  "Erases personal data from the history and from all files, and prints a receipt")
              .without("--status"),
          command(
                  "instance show-erasure",
                  "instance.Erase",
                  "Shows where values of the last erasure may remain")
              .taking("[--wait]")
              .implying("--status"),
          command(
              "instance export",
              "move.ExportCommand",
              "Exports running instances and their models to a file"),
          command("instance export-csv", "statistics.ExportCsv", "Exports ended instances as CSV"),
          command(
              "instance import",
              "move.ImportCommand",
              "Imports instances from a file, Skep, Camunda 8, Camunda 7 or Operaton"),
          command("incident list", "instance.Incidents", "Lists incidents"),
          command(
              "incident show",
              "instance.ShowIncident",
              "Shows an incident with its cause and notes"),
          command(
              "incident groups",
              "incident.IncidentGroups",
              "Groups open incidents by cause, process and element"),
          command(
              "incident set",
              "incident.SetVariable",
              "Sets a variable for many incidents, and can retry them"),
          command(
              "incident retry",
              "instance.Retry",
              "Resolves incidents and retries the failed steps"),
          command(
              "note list", "note.ListNotes", "Lists the notes of an instance, incident or task"),
          command("note add", "note.AddNote", "Adds a note to an instance, incident or task"),
          command("note delete", "note.DeleteNote", "Deletes a note"),
          command("view list", "view.ListViews", "Lists saved views and dashboards"),
          command("view show", "view.ShowView", "Shows a saved view with its address"),
          command("view create", "view.CreateView", "Saves a page of the console as a view"),
          command("view set", "view.SetView", "Renames, shares or changes a saved view"),
          command("view delete", "view.DeleteView", "Deletes a saved view"),
          command("operation list", "batch.Operations", "Lists batch operations, newest first")
              .taking("[--limit]"),
          command(
                  "operation show",
                  "batch.Operations",
                  "Shows a batch operation with its failed items")
              .taking("KEY"),
          command(
                  "operation wait",
                  "batch.Operations",
                  "Waits until a batch operation ends; the exit code is 1 unless all items succeeded")
              .taking("KEY")
              .implying("--wait"),
          command("operation pause", "batch.Operations", "Pauses a batch operation")
              .taking("KEY")
              .implying("--pause"),
          command("operation resume", "batch.Operations", "Resumes a batch operation")
              .taking("KEY [--wait]")
              .implying("--resume"),
          command(
                  "operation cancel",
                  "batch.Operations",
                  "Stops a batch operation permanently; completed items are not undone")
              .taking("KEY")
              .implying("--stop"),
          command("job list", "job.Jobs", "Lists jobs"),
          command("job show", "job.Job", "Shows a job with its next retry and previous errors")
              .taking("KEY"),
          command("job complete", "job.Complete", "Completes a job, as a worker would")
              .without("--as"),
          command("job fail", "job.Fail", "Fails a job, or throws a BPMN error for it"),
          command("job retry", "job.Job", "Ends the backoff of a job, so that it is retried now")
              .taking("KEY")
              .implying("--retry-now"),
          command(
              "job pause",
              "job.JobPause$Begin",
              "Pauses job activation for a job type or a process"),
          command("job resume", "job.JobPause$End", "Resumes job activation"),
          command(
                  "worker list",
                  "job.Workers",
                  "Lists job types with their backlog, completion rate, failures and workers")
              .taking("[--last]"),
          command("worker show", "job.Workers", "Shows a job type with each of its workers")
              .taking("TYPE [--last]"),
          command("worker list-limits", "job.Limit", "Lists job limits and pauses")
              .taking("[TYPE]"),
          command(
                  "worker set-limit",
                  "job.Limit",
                  "Sets or replaces the limit of a job type, for the whole cluster")
              .taking(
                  "TYPE (--max-active|--rate|--key|--max-active-per-key|--rate-per-key|--period) [--tenant]"),
          command("worker delete-limit", "job.Limit", "Removes the limit of a job type")
              .taking("TYPE [--tenant]")
              .implying("--remove"),
          command("worker list-policies", "job.RetryPolicies", "Lists retry policies")
              .taking("[TYPE]"),
          command(
                  "worker set-policy",
                  "job.RetryPolicies",
                  "Sets or replaces the retry policy of a job type, which overrides the model's")
              .taking(
                  "TYPE (--backoff|--multiplier|--max-backoff|--jitter|--no-retry-on|--max-timeouts) [--tenant]"),
          command(
                  "worker delete-policy",
                  "job.RetryPolicies",
                  "Removes the retry policy of a job type")
              .taking("TYPE [--tenant]")
              .implying("--remove"),
          command("task list", "task.Tasks", "Lists user tasks"),
          command("task show", "task.Task", "Shows a user task with its submitted values")
              .taking("KEY"),
          command("task set", "task.Task", "Changes the dates or the priority of a user task")
              .taking("KEY (--due|--follow-up|--priority)"),
          command("task claim", "task.Claim", "Assigns an unassigned user task"),
          command(
              "task assign", "task.Assign", "Assigns a user task, replacing any current assignee"),
          command("task unassign", "task.Unassign", "Removes the assignee of a user task"),
          command("task complete", "job.Complete", "Completes a user task")
              .without("--override-lease"),
          command("message list", "event.Messages", "Lists published messages, newest first")
              .taking("[NAME] [--key] [--state] [--tenant] [--limit]"),
          command(
                  "message list-subscriptions",
                  "event.Messages",
                  "Lists open message subscriptions")
              .taking("[NAME] [--key] [--process] [--instance] [--element] [--tenant] [--limit]")
              .implying("--subscriptions"),
          command(
                  "message show",
                  "event.Messages",
                  "Shows where a message was correlated, or why it was not")
              .taking("--why=KEY"),
          command("message publish", "event.Publish", "Publishes a message"),
          command("message broadcast", "event.Broadcast", "Broadcasts a signal"),
          command("timer list", "event.Timers", "Lists scheduled timers"),
          command("timer fire", "event.Fire", "Fires timers now"),
          command("timer reschedule", "event.Reschedule", "Changes the due date of timers"),
          command(
                  "timer pause",
                  "event.StartTimers",
                  "Pauses the timer start events of all versions of a process")
              .taking("PROCESS [--in-advance] [--tenant]")
              .implying("PAUSE"),
          command(
                  "timer resume",
                  "event.StartTimers",
                  "Resumes the timer start events of a process")
              .taking("PROCESS [--catch-up] [--tenant]")
              .implying("RESUME"),
          command(
              "access list",
              "access.Directory",
              "Lists users, groups, roles and other identity data"),
          command("access explain", "access.Why", "Explains an owner's permissions"),
          command("access grant", "access.Grant", "Grants permissions"),
          command("access revoke", "access.Revoke", "Deletes an authorization"),
          command("access add-member", "access.Member", "Adds a member to a group, role or tenant")
              .taking("HOLDER MEMBER"),
          command(
                  "access remove-member",
                  "access.Member",
                  "Removes a member from a group, role or tenant")
              .taking("HOLDER MEMBER")
              .implying("--unassign"),
          command("access audit", "access.Audit", "Lists audit log entries"),
          command(
              "cluster status",
              "cluster.Status",
              "Shows brokers and the partitions that they lead"),
          command(
              "cluster show",
              "cluster.Cluster",
              "Shows the health of brokers, partitions, exporters and backups"),
          command(
                  "cluster scale",
                  "cluster.Scale",
                  "Adds and removes brokers, replicas and partitions in a running cluster")
              .taking("(--add|--remove|--partitions|--replicas) [--dry-run] [--no-wait]"),
          command(
                  "cluster progress",
                  "cluster.Scale",
                  "Follows the current scaling, and shows the partitions of each broker")
              .taking("[--no-wait]"),
          command(
                  "cluster cancel",
                  "cluster.Scale",
                  "Cancels the remaining steps of the current scaling")
              .taking("[--no-wait]")
              .implying("--cancel"),
          command(
              "cluster recover",
              "cluster.Recover",
              "Makes the surviving brokers the cluster after a lost majority"),
          command("cluster resume", "cluster.EndSafeMode", "Ends safe mode after a crash loop"),
          command(
              "cluster reset-time",
              "cluster.ResetTime",
              "Resets partition time after a wrong clock"),
          command(
              "cluster list-log",
              "cluster.ListLog",
              "Lists the commands in a partition's log, from a stopped broker's data directory"),
          command(
              "cluster export-bundle",
              "support.ExportBundle",
              "Writes a support bundle without secrets or variables"),
          command(
                  "backup list",
                  "cluster.ShowBackups",
                  "Lists backups and the times that can be restored")
              .taking("[--ranges] [--cluster] [--store] [--config]"),
          command(
                  "backup list-erasures",
                  "cluster.ShowBackups",
                  "Lists the erasures that a restore applies again, from the backup store")
              .taking("[--cluster] [--store] [--config]")
              .implying("--erasures"),
          command("backup show", "cluster.ShowBackups", "Shows a backup with its partitions")
              .taking("ID [--store] [--config]"),
          command("backup create", "cluster.TakeBackup", "Takes a backup"),
          command(
                  "backup check",
                  "cluster.ShowBackups",
                  "Reads all files of a backup and verifies their sizes and checksums")
              .taking("ID [--store] [--config]")
              .implying("--check"),
          command("backup verify", "", "Rehearses a restore in a scratch directory"),
          command(
                  "backup delete",
                  "cluster.ShowBackups",
                  "Deletes a backup, or all backups of another cluster")
              .taking("(ID|--cluster) [--yes] [--dry-run] [--store] [--config]")
              .implying("--delete"),
          command("login", "access.Login", "Signs in at the identity provider"),
          command("logout", "access.Logout", "Signs out"),
          command("whoami", "access.WhoAmI", "Shows your user, roles, groups and tenants"),
          command("completion", "Completion", "Prints a completion script for bash and zsh"));

  /// The commands of the launcher.
  public static final List<String> OF_THE_PROGRAM =
      List.of("broker", "gateway", "config", "bench", "restore", "user", "version", "help");

  private CommandNames() {}

  /// Whether a word is a top-level command or a noun.
  public static boolean has(String word) {
    for (CommandEntry each : ALL) if (each.head().equals(word) && each.isRunnable()) return true;
    return false;
  }

  /// Returns all commands, including those that [Terminal] does not run.
  public static List<CommandEntry> all() {
    return ALL;
  }

  /// Returns the commands of a noun; none if the word is not a noun.
  public static List<CommandEntry> ofNoun(String word) {
    return ALL.stream().filter(each -> each.head().equals(word) && !each.verb().isEmpty()).toList();
  }
}
