package io.skep.mover.camunda8.records;

import io.skep.api.ClientException;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.InstanceWriter;
import io.skep.mover.camunda8.draft.Library;
import io.skep.mover.camunda8.records.Coverage.Mark;
import io.skep.mover.camunda8.records.DeployedRecords.Given;
import io.skep.mover.camunda8.records.RunningInstances.Instance;
import io.skep.mover.source.BufferedMessage;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The state that exported records add up to. All records are read and sorted when it is opened.
final class RecordSource implements Source {
  private final String name;
  private final Evaluator evaluator;
  private final boolean allowsGaps;
  private final Spool spool;
  private final Coverage coverage;
  private final ExportedTypes types;
  private final TypeWarnings typeWarnings;
  private final RunningInstances running;
  private final KeptMessages messages;
  private final Library library;
  private final List<String> lostFiles;
  private final long lastTimeMs;

  /// @param runBytes how much is sorted in memory at once
  /// @throws ClientException if there are no records, or something else
  RecordSource(Feed feed, Settings settings, int runBytes) {
    evaluator = settings.evaluator();
    allowsGaps = settings.has(RecordKinds.ALLOW_GAPS.name());
    List<Given> given = settings.values(RecordKinds.MODEL.name()).stream().map(Given::of).toList();
    Path directory =
        Path.of(
            Objects.requireNonNullElse(
                settings.option(RecordKinds.TEMP_DIRECTORY.name()),
                System.getProperty("java.io.tmpdir")));
    spool = new Spool(directory);
    try (var intake = new Intake(directory, runBytes, settings.status())) {
      coverage = intake.coverage;
      types = intake.types;
      typeWarnings = new TypeWarnings(types);
      feed.read(intake, coverage);
      if (coverage.isEmpty())
        throw new ClientException("Expected %s, but there are none".formatted(feed.name()));
      settings.status().accept("Sorting records");
      intake.finish();
      lastTimeMs = intake.lastTimeMs();
      running = new RunningInstances(intake.instances, spool, settings.scope());
      messages = new KeptMessages(intake.messages, spool, lastTimeMs);
      library = intake.deployed.library(running.models, given);
      lostFiles = intake.deployed.losses();
    } catch (RuntimeException e) {
      spool.close();
      throw e;
    }
    name = "%s, up to %s".formatted(feed.name(), Instant.ofEpochMilli(lastTimeMs));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<Deployment> deployments() {
    return library.deployments();
  }

  @Override
  public long count() {
    return running.roots().count();
  }

  @Override
  public Stream<Candidate> instances() {
    return running.roots().mapToObj(key -> new Candidate(Long.toString(key), () -> read(key)));
  }

  private Reading read(long key) {
    try {
      return readTree(key);
    } catch (Draft.UnsettledException e) {
      throw new ClientException(e.getMessage() + typeWarnings.hint(), e);
    }
  }

  private Reading readTree(long key) {
    var notes = new Notes();
    long parentKey = instance(key).parentKey();
    if (parentKey > 0)
      throw new ClientException(
          "Expected the records of the parent instance %d, but they are missing"
              .formatted(parentKey));
    var writer = new InstanceWriter(library, evaluator, called -> replay(called, notes), notes);
    return new Reading(writer.write(replay(key, notes)).put("readAt", lastTimeMs), notes);
  }

  private Instance instance(long key) {
    Instance instance = running.find(key);
    if (instance != null) return instance;
    throw new ClientException(
        "Expected the records of the called instance %d, but they are missing".formatted(key));
  }

  private Draft replay(long key, Notes notes) {
    Instance instance = instance(key);
    // The start message and the variables may be recorded before the instance's first event.
    var early = new ArrayList<Event>();
    Replay replay = null;
    var check = new TypeCheck(types, notes);
    for (Event event : running.events(instance)) {
      check.see(event);
      if (replay != null) {
        replay.apply(event);
      } else if (!event.type().equals("PROCESS_INSTANCE")) {
        early.add(event);
      } else if (event.key() == key && event.intent().equals("ELEMENT_ACTIVATING")) {
        checkGaps(event, notes);
        replay = new Replay(event, instance.definitionKey(), library);
        early.forEach(replay::apply);
      } else {
        break;
      }
    }
    if (replay != null) {
      check.check(replay.draft(), allowsGaps);
      typeWarnings.add(check.reported());
      return replay.finish();
    }
    throw new ClientException(
        "Expected the records of instance %d from its beginning, but its first ones are missing. A retention rule may have deleted them"
            .formatted(key));
  }

  private void checkGaps(Event first, Notes notes) {
    var begin = new Mark(first.position(), first.timeMs());
    List<String> gaps = coverage.gapsSince(first.partition(), begin);
    if (!gaps.isEmpty() && !allowsGaps)
      throw new ClientException(
          "Expected all records since the instance started, but: %s. Use --allow-gaps to import it from the remaining records"
              .formatted(String.join("; ", gaps)));
    for (String gap : gaps) notes.lost("", gap + ", and may be about this instance");
    for (String gap : coverage.unlikelyGapsSince(first.partition(), begin))
      notes.workedOut("", gap + ", most likely from before this instance");
  }

  @Override
  public Stream<BufferedMessage> messages() {
    return messages.stream();
  }

  @Override
  public List<String> losses() {
    var losses = new ArrayList<>(coverage.losses());
    if (running.withoutSteps() > 0)
      losses.add(
          "Instances that have records, but none of the value type PROCESS_INSTANCE, are not imported: %d"
              .formatted(running.withoutSteps()));
    losses.addAll(lostFiles);
    losses.addAll(library.losses());
    losses.addAll(messages.losses());
    losses.addAll(typeWarnings.sentences(!messages.isEmpty(), !library.losses().isEmpty()));
    return losses;
  }

  @Override
  public void close() {
    spool.close();
  }
}
