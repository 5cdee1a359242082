package io.skep.partition.replica;

import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.partition.backup.BackupWriter;
import io.skep.partition.backup.ContinuousBackup;
import io.skep.partition.backup.LogNotes;
import io.skep.partition.backup.LogShipper;
import io.skep.partition.backup.ShippingParts;
import io.skep.partition.directory.DirectoryServer;
import io.skep.partition.document.ReplicaDocuments;
import io.skep.partition.inbound.InboundServer;
import io.skep.partition.jobs.JobNews;
import io.skep.partition.jobs.JobReporter;
import io.skep.partition.jobs.JobRequests;
import io.skep.partition.jobs.JobStreams;
import io.skep.partition.jobs.JobWaiters;
import io.skep.partition.jobs.LimitTurns;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.leader.DueTrigger;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.leader.Leadership;
import io.skep.partition.leader.LogPadding;
import io.skep.partition.leader.MailSender;
import io.skep.partition.leader.RolloutReporter;
import io.skep.partition.leader.ScaleWatcher;
import io.skep.partition.leader.SpanPublisher;
import io.skep.partition.leader.StepContinuer;
import io.skep.partition.state.EngineObserver;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.partition.usage.BackgroundPace;
import io.skep.partition.usage.ProcessHolder;
import io.skep.partition.usage.SafeMode;
import io.skep.partition.usage.UsageMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds the parts of a replica that work while it leads, and lists them in their start order.
final class LeaderAssembly {
  final UsageMeter usage;
  final ProcessHolder holder;
  final SafeMode safeMode;
  final BackgroundPace pace;
  final DueTrigger dueTrigger;
  final MailSender mail;
  final EngineObserver observer;
  final DeferredRequests deferred;
  final BackupWriter backups;

  /// `null` unless backups are continuous.
  final @Nullable LogShipper shipper;

  final JobRequests jobs;
  final LogPadding padding;
  final SpanPublisher spans;
  final RolloutReporter rollouts;
  final Leadership leadership;
  final DirectoryServer directory;
  final InboundServer inbound;
  final RecentAnswers recentAnswers;
  final Answers answers;

  LeaderAssembly(
      PartitionOrigin origin,
      PartitionEnvironment env,
      LogAssembly log,
      EngineTurns turns,
      HistoryAssembly history,
      @Nullable ReplicaDocuments documents) {
    int id = origin.partitionId();
    var clock = env.clock();
    var scheduler = env.scheduler();
    var sequencer = log.sequencer;
    DueTrigger.Proposer proposer = log.commands::propose;
    var waiters = new JobWaiters(id, env.log());
    Consumer<String> skipped = type -> env.metrics().job(id, JobRequests.SKIPPED, type);
    var streams =
        new JobStreams(
            env.codec(),
            clock,
            scheduler,
            sequencer::submit,
            waiters::jobsAvailable,
            skipped,
            type -> turns.large().mostJobs(type) >= StreamJobs.MOST_FETCHED);
    usage = new UsageMeter(clock);
    holder = new ProcessHolder(id, env.heap(), usage, clock, proposer, env.log());
    pace = new BackgroundPace(scheduler, turns::isOverfull, history.publisher);
    safeMode = new SafeMode(id, proposer, env.log());
    var steps = new StepContinuer(usage::continueSteps, pace.delaying(proposer));
    dueTrigger =
        new DueTrigger(
            log.clock, scheduler, usage::triggerDue, pace.delaying(log.time.delaying(proposer)));
    mail =
        new MailSender(
            id,
            env.codec(),
            clock,
            scheduler,
            env.membership(),
            env.leaders(),
            env.log(),
            proposer,
            sequencer::maxMessageBytes);
    observer = new EngineObserver(id, env.metrics());
    deferred = new DeferredRequests(id, clock, scheduler, sequencer::leader);
    backups =
        new BackupWriter(
            origin,
            scheduler,
            env.records(),
            env.feed(),
            env.log(),
            env.backups(),
            env.backupAdditions(),
            history.publisher::copy,
            () -> log.progress.layout);
    var source = new ShippingSource(log.progress, history.own, documents, env.membership());
    shipper = env.continuousBackup().map(backup -> shipper(id, backup, source, env)).orElse(null);
    var scale = new ScaleWatcher(env.membership(), mail);
    jobs = new JobRequests(id, clock, env.metrics(), sequencer, waiters, streams);
    padding = new LogPadding(scheduler, proposer, () -> log.progress.log);
    spans = new SpanPublisher(env.spans().orElse(null), log.commands, log.withheld);
    var jobReporter = new JobReporter(id, turns, clock, scheduler, env.metrics());
    rollouts = new RolloutReporter(id, env.metrics());
    directory = new DirectoryServer(sequencer);
    var duties =
        new ArrayList<LeaderDuty>(
            List.of(
                safeMode,
                directory,
                log.time,
                spans,
                backups,
                padding,
                usage,
                holder,
                pace,
                dueTrigger,
                history.clockMoves,
                history.expiries,
                deferred,
                jobs,
                jobReporter,
                rollouts,
                history.changes));
    if (shipper != null) duties.add(shipper);
    leadership =
        new Leadership(
            origin, sequencer, log.clock, log.logic, log.commands, steps, scale, mail, duties);

    inbound = new InboundServer(id, sequencer, turns);
    var news =
        new JobNews(
            turns,
            observer,
            waiters,
            streams,
            new LimitTurns(scheduler, waiters, streams),
            jobReporter);
    recentAnswers =
        RecentAnswers.forReplica(env.heap().maxBytes(), env.settings().replicasPerBroker());
    answers =
        new Answers(
            id, clock, env.metrics(), sequencer, deferred, recentAnswers, news, log.withheld);
  }

  private static LogShipper shipper(
      int id, ContinuousBackup backup, ShippingSource source, PartitionEnvironment env) {
    var notes = new LogNotes(backup.maxNotes());
    return new LogShipper(
        new ShippingParts(
            id, backup, source, notes, env.codec(), env.clock(), env.scheduler(), env.log()),
        env.disk());
  }
}
