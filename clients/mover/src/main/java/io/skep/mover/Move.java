package io.skep.mover;

import io.skep.api.ClientException;
import io.skep.api.Refusal;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.deploy.Deployer;
import io.skep.mover.deploy.Needs;
import io.skep.mover.deploy.Placement;
import io.skep.mover.deploy.StartTimers;
import io.skep.mover.deploy.Version;
import io.skep.mover.journal.Journal;
import io.skep.mover.journal.KeyTable;
import io.skep.mover.skep.SkepApi;
import io.skep.mover.skep.SkepSource;
import io.skep.mover.source.BufferedMessage;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Control;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of `skep instance import`: models, then buffered messages, then instances. It can be
/// repeated, and then does what is left.
public final class Move {
  private static final Pipeline IN_BATCHES = new Pipeline(50, 6);
  private static final Pipeline ONE_BY_ONE = new Pipeline(1, 16);
  private static final int MAX_TOLD_MESSAGES = 20;

  private final Source source;
  private final Target target;
  private final MoveOptions options;
  private final Observer observer;
  private final boolean isDryRun;
  private final Summary summary = new Summary();
  private List<Deployment> all = List.of();
  private List<Deployment> needed = List.of();

  /// Those that the user has named; `null` if they are to be listed.
  private @Nullable List<Candidate> named;

  /// Neither the source nor the target is closed.
  public Move(Source source, Target target, MoveOptions options, Observer observer) {
    this.source = source;
    this.target = target;
    this.options = options;
    this.observer = observer;
    isDryRun = options.has(Flag.DRY_RUN);
  }

  /// If the source or the target is lost on the way, that is among the summary's problems.
  ///
  /// @throws ClientException.Misuse if the source cannot be changed as the options ask for, or is
  ///   the target
  public Summary run() {
    Control control = options.changesSource() ? source.control() : null;
    if (options.changesSource() && control == null)
      throw new ClientException.Misuse(
          "Expected a source whose instances can be suspended, but those of %s cannot. Stop its workers and senders, and leave the option out"
              .formatted(source.name()));
    if (source instanceof SkepSource skep && skep.isSameAs(target.api()))
      throw new ClientException.Misuse(
          "Expected another cluster as the source, but %s is the one at %s, or a restored copy of it. Use --address to set the target cluster"
              .formatted(source.name(), target.api().base()));
    try (Journal journal = journal();
        KeyTable table =
            isDryRun || options.table() == null ? null : KeyTable.at(options.table())) {
      try {
        run(control, journal, table == null ? _ -> {} : table::add);
      } catch (ClientException.Misuse e) {
        throw e;
      } catch (ClientException e) {
        summary.problems.add(String.valueOf(e.getMessage()));
      }
      int open = journal.entries(Handover.KIND).size();
      if (open > 0)
        summary.problems.add(
            "Instances that are suspended for their move: %d. Run the import again with --suspend-source or --delete-source, and with them in its selection, to finish that"
                .formatted(open));
    }
    return summary;
  }

  private Journal journal() {
    return isDryRun || options.journal() == null
        ? Journal.inMemory()
        : Journal.at(options.journal());
  }

  private void run(@Nullable Control control, Journal journal, Consumer<List<KeyTable.Row>> table) {
    // They would be copied as suspended, and stay so on both sides.
    if (control == null && !journal.entries(Handover.KIND).isEmpty()) return;
    observer.progress("Reading models", 0, -1);
    all = source.deployments();
    needed = needed();
    summary.losses.addAll(source.modelLosses(needed));
    boolean checksFirst =
        source.isFile()
            && !isDryRun
            && !options.has(Flag.SKIP_REFUSED)
            && !options.has(Flag.MODELS_ONLY);
    // What can be found without the models is found before they are deployed.
    if (checksFirst && !passes(deploy(Journal.inMemory(), true, _ -> {}))) return;
    Renaming renaming = deploy(journal, isDryRun, this::tell);
    if (options.has(Flag.MODELS_ONLY)) return;
    long changed = summary.files(Placement.State.DEPLOYED) + summary.files(Placement.State.REFUSED);
    if (checksFirst && changed > 0 && !passes(renaming)) return;
    var documents = new Documents(source, target, isDryRun);
    bringMessages(documents);
    var installer = new Installer(target.api(), renaming, documents, options, isDryRun);
    if (control == null || isDryRun) copy(installer, table);
    else
      handOver(
          new Handover(control, new SkepApi(target.api()), installer, journal, table, options),
          journal);
    summary.losses.addAll(source.losses());
    summary.losses.addAll(documents.warnings());
  }

  private List<Deployment> needed() {
    Scope scope = options.scope();
    List<Deployment> ofTenants =
        all.stream().filter(deployment -> scope.includesTenant(deployment.tenantId())).toList();
    if (scope.processIds().isEmpty() && scope.instanceIds().isEmpty()) return ofTenants;
    if (scope.instanceIds().isEmpty()) return Needs.ofProcesses(ofTenants, scope.processIds());
    try (Stream<Candidate> listed = source.instances()) {
      named = listed.toList();
    }
    var used = new HashSet<Version>();
    var missing = new ArrayList<>(scope.instanceIds());
    for (Candidate candidate : named) {
      missing.removeIf(candidate.id()::equals);
      var passage = new InstanceMove(candidate);
      passage.attempt(passage::read);
      Renaming.addVersions(passage.instance, used);
    }
    if (!missing.isEmpty())
      summary.problems.add(
          "Expected running root instances, but the source has none with the ID "
              + String.join(", ", missing));
    return Needs.of(ofTenants, used::contains, false);
  }

  private Renaming deploy(Journal journal, boolean isTrial, Consumer<Placement> placed) {
    var renaming = new Renaming(target, options.sourceName(), all.isEmpty());
    var timers = new StartTimers(target.api(), journal, options.has(Flag.START_TIMERS), isTrial);
    long total = needed.stream().mapToLong(deployment -> deployment.resources().size()).sum();
    var done = new long[1];
    List<String> differences =
        new Deployer(target.api(), target::tenant, journal, timers, isTrial)
            .deploy(
                all,
                needed,
                Needs.policiesOf(needed, source.stagingPolicies()),
                file -> {
                  renaming.add(file);
                  placed.accept(file);
                  observer.progress(isTrial ? "Comparing models" : "Deploying", ++done[0], total);
                });
    if (isTrial == isDryRun) {
      summary.heldStartTimers = timers.held();
      summary.losses.addAll(differences);
    }
    return renaming;
  }

  /// Performs a dry run that reports only refusals.
  private boolean passes(Renaming renaming) {
    var documents = new Documents(source, target, true);
    try (Stream<Candidate> candidates = candidates()) {
      each(
          "Checking instances",
          candidates,
          source.count(),
          IN_BATCHES,
          new Installer(target.api(), renaming, documents, options, true)::move,
          passage -> {
            if (!passage.faults.isEmpty()) tell(passage);
          });
    }
    if (summary.instances(Outcome.State.REFUSED) == 0) return true;
    summary.problems.add(
        "No instance of %s was imported. Fix the file, or use --skip-refused to import the valid instances"
            .formatted(source.name()));
    return false;
  }

  private void bringMessages(Documents documents) {
    long refused = 0;
    long withoutDocuments = 0;
    try (Stream<BufferedMessage> messages = source.messages()) {
      for (var rest = messages.iterator(); rest.hasNext(); ) {
        BufferedMessage message = rest.next();
        if (!options.scope().includesTenant(message.tenantId())) continue;
        try {
          var notes = new Notes();
          documents.bring(message.variables(), message.tenantId(), notes);
          if (!notes.of(Notes.Kind.LOST).isEmpty()) withoutDocuments++;
          if (!isDryRun) Messages.bring(message, target);
          observer.progress("Moving messages", ++summary.messages, -1);
        } catch (ClientException.Unavailable e) {
          throw e;
        } catch (ClientException e) {
          String reason = e instanceof Refusal refusal ? refusal.detail() : e.getMessage();
          if (++refused <= MAX_TOLD_MESSAGES)
            summary.problems.add(
                "Message %s, '%s', is refused: %s".formatted(message.id(), message.name(), reason));
        }
      }
    }
    if (withoutDocuments > 0)
      summary.losses.add(
          "Buffered messages that refer to documents that the source does not provide: %d"
              .formatted(withoutDocuments));
    if (refused > MAX_TOLD_MESSAGES)
      summary.problems.add("%d more messages are refused".formatted(refused - MAX_TOLD_MESSAGES));
  }

  private void copy(Installer installer, Consumer<List<KeyTable.Row>> table) {
    long total = source.count();
    try (Stream<Candidate> candidates = candidates()) {
      each(
          isDryRun ? "Checking instances" : "Moving instances",
          candidates,
          total,
          IN_BATCHES,
          installer::move,
          passage -> {
            if (passage.isOpen()) table.accept(passage.keys());
            tell(passage);
          });
    }
  }

  private void handOver(Handover handover, Journal journal) {
    Set<String> finished = new HashSet<>();
    journal
        .entries(Handover.KIND)
        .forEach(
            (id, entry) -> {
              if (!Handover.isDecided(entry)) return;
              InstanceMove passage = handover.resumeMove(id, entry);
              finished.add(id);
              tell(passage);
            });
    var candidates = new ArrayList<Candidate>();
    try (Stream<Candidate> listed = candidates()) {
      listed
          .filter(candidate -> !finished.contains(candidate.id()))
          .forEach(
              candidate -> {
                candidates.add(candidate);
                observer.progress("Listing instances", candidates.size(), -1);
              });
    }
    each(
        "Moving instances",
        candidates.stream(),
        candidates.size(),
        ONE_BY_ONE,
        batch -> {
          batch.forEach(handover::move);
          return batch;
        },
        this::tell);
    if (options.scope().equals(Scope.ALL)) forgetEnded(handover, journal);
  }

  /// What an interrupted run has suspended and the source no longer lists was ended there by hand.
  private void forgetEnded(Handover handover, Journal journal) {
    journal
        .entries(Handover.KIND)
        .forEach(
            (id, entry) -> {
              if (Handover.isDecided(entry)) return;
              handover.release(id, Handover.texts(entry, "held"));
              summary.problems.add(
                  "Instance %s has ended at the source while its move was interrupted. A suspended copy may be here: see 'skep instance list --state suspended'"
                      .formatted(id));
            });
  }

  private Stream<Candidate> candidates() {
    return named == null ? source.instances() : named.stream();
  }

  private void each(
      String label,
      Stream<Candidate> candidates,
      long total,
      Pipeline pipeline,
      UnaryOperator<List<InstanceMove>> work,
      Consumer<InstanceMove> done) {
    var count = new long[1];
    observer.progress(label, 0, total);
    pipeline.run(
        candidates.iterator(),
        work,
        passage -> {
          done.accept(passage);
          observer.progress(label, ++count[0], total);
        });
  }

  private void tell(InstanceMove passage) {
    Outcome outcome = passage.outcome();
    summary.add(outcome);
    observer.finished(outcome);
  }

  private void tell(Placement file) {
    summary.add(file);
    observer.placed(file);
  }
}
