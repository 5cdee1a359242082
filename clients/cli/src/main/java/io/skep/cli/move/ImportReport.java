package io.skep.cli.move;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.batch.Operation;
import io.skep.cli.output.Controls;
import io.skep.cli.output.ProgressBar;
import io.skep.mover.MoveOptions;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.Observer;
import io.skep.mover.Outcome;
import io.skep.mover.Summary;
import io.skep.mover.deploy.Name;
import io.skep.mover.deploy.Placement;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Source;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/// Prints the progress and results of `skep instance import`, as text or as JSON lines.
final class ImportReport implements Observer {
  private static final int MAX_TOLD_FAULTS = 200;

  private final PrintWriter out;
  private final ProgressBar progress;
  private final MoveOptions options;
  private final boolean isJson;
  private final boolean tellsAll;

  /// With the first instance that had them. A model that is refused is the fault of all its
  /// instances.
  private final Map<List<Outcome.Fault>, String> toldFaults = new HashMap<>();

  /// @param tellsAll if false, the text output lists only instances that are refused or lose data
  ImportReport(
      PrintWriter out,
      ProgressBar progress,
      MoveOptions options,
      boolean isJson,
      boolean tellsAll) {
    this.out = out;
    this.progress = progress;
    this.options = options;
    this.isJson = isJson;
    this.tellsAll = tellsAll;
  }

  @Override
  public void progress(String work, long done, long total) {
    progress.show(work, done, total);
  }

  @Override
  public void placed(Placement file) {
    if (isJson) print(json(file).toString());
    else if (tellsAll || file.state() != Placement.State.ALREADY_HERE) {
      String tenant = file.tenantId();
      print(
          "%s%s: %s%s"
              .formatted(
                  file.file().name(),
                  tenant.equals(Deployment.DEFAULT_TENANT) ? "" : " of tenant " + tenant,
                  words(file.state()),
                  versions(file)));
      file.faults().forEach(fault -> detail("fault", "", fault));
    }
  }

  @Override
  public void finished(Outcome instance) {
    if (isJson) {
      print(json(instance).toString());
      return;
    }
    boolean loses =
        instance.state() == Outcome.State.MOVED && !instance.notes().of(Notes.Kind.LOST).isEmpty();
    if (!tellsAll && !loses && instance.faults().isEmpty()) return;
    String alike = instance.faults().isEmpty() ? null : toldFaults.get(instance.faults());
    print(
        "%sInstance %s%s: %s%s%s"
            .formatted(
                instance.place().isEmpty() ? "" : instance.place() + ": ",
                instance.id(),
                instance.processId().isEmpty() ? "" : " of " + instance.processId(),
                words(instance.state()),
                instance.key().isEmpty() ? "" : " as " + instance.key(),
                alike == null ? "" : " for the same reason as " + alike));
    if (tellsAll && !instance.counts().isEmpty()) detail("read", "", counts(instance));
    for (Notes.Kind kind : Notes.Kind.values())
      if (tellsAll || kind == Notes.Kind.LOST)
        for (Notes.Note note : instance.notes().of(kind))
          detail(words(kind), note.elementId(), note.text());
    if (alike != null) return;
    instance.faults().forEach(fault -> detail("fault", fault.path(), fault.message()));
    if (toldFaults.size() < MAX_TOLD_FAULTS)
      toldFaults.putIfAbsent(instance.faults(), instance.id());
  }

  void end(Summary summary, Source source) {
    if (isJson) {
      print(json(summary).toString());
      return;
    }
    var files = new StringJoiner(", ", "Files: ", "").setEmptyValue("Files: none");
    for (Placement.State state : Placement.State.values())
      if (summary.files(state) > 0)
        files.add("%,d %s".formatted(summary.files(state), words(state)));
    print(files.toString());
    if (summary.messages() > 0) print("Buffered messages: %,d".formatted(summary.messages()));
    if (!options.has(Flag.MODELS_ONLY)) tellInstances(summary, source);
    summary.losses().forEach(this::print);
    if (!summary.heldStartTimers().isEmpty())
      print(
          "Timer start events %s paused here: %s. After you stop them at the source, run this again with --models-only --start-timers"
              .formatted(
                  options.has(Flag.DRY_RUN) ? "would be" : "are",
                  summary.heldStartTimers().stream().map(Name::id).collect(joining(", "))));
    if (options.has(Flag.DRY_RUN)) print("This was a dry run: nothing was changed");
  }

  private void tellInstances(Summary summary, Source source) {
    var counts = new StringJoiner(", ", "Instances: ", "").setEmptyValue("Instances: none");
    for (Outcome.State state : Outcome.State.values())
      if (summary.instances(state) > 0)
        counts.add("%,d %s".formatted(summary.instances(state), words(state)));
    if (summary.withLosses() > 0) counts.add("%,d with losses".formatted(summary.withLosses()));
    print(counts.toString());
    if (summary.instances(Outcome.State.MAY_MOVE) > 0)
      print(
          "The cluster needs the deployed model to validate an instance and derive missing data. Run this with --models-only instead of --dry-run, then repeat the dry run");
    if (hasKeys(summary)) print("Source IDs and new keys: " + options.table());
    if (summary.instances(Outcome.State.MOVED) > 0 && !options.changesSource() && !source.isFile())
      print("The source is unchanged. Make sure that its instances do not continue there");
  }

  private boolean hasKeys(Summary summary) {
    return !options.has(Flag.DRY_RUN)
        && summary.instances(Outcome.State.MOVED) + summary.instances(Outcome.State.ALREADY_HERE)
            > 0;
  }

  private static String versions(Placement file) {
    var all = new StringJoiner(", ", " (", ")").setEmptyValue("");
    file.versions()
        .forEach(
            (id, here) -> {
              int there = file.file().versions().getOrDefault(id, here);
              all.add(
                  id + " version " + here + (there == here ? "" : ", " + there + " at the source"));
            });
    return all.toString();
  }

  private static String counts(Outcome instance) {
    return instance.counts().entrySet().stream()
        .map(
            each -> {
              String things = each.getKey().replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
              return Operation.counted(each.getValue(), things.replaceFirst("s$", ""));
            })
        .collect(joining(", "));
  }

  private static String words(Enum<?> constant) {
    return switch (constant.name()) {
      case "KEPT_NEWEST" -> "redeployed to remain the latest version";
      case "MAY_MOVE" -> "read but not checked";
      case "ENDED" -> "ended at the source meanwhile";
      default -> constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  private void detail(String kind, String place, String text) {
    String whole = (place.isEmpty() ? "" : place + ": ") + text.strip();
    print("  %-11s %s".formatted(kind, whole.replace("\n", "\n" + " ".repeat(14))));
  }

  private void print(String line) {
    progress.clear();
    out.println(Controls.shown(line));
  }

  private static ObjectNode json(Placement file) {
    ObjectNode line =
        line("file")
            .put("name", file.file().name())
            .put("tenantId", file.tenantId())
            .put("state", file.state().name());
    file.file().versions().forEach(line.putObject("sourceVersions")::put);
    file.versions().forEach(line.putObject("versions")::put);
    file.faults().forEach(line.putArray("faults")::add);
    return line;
  }

  private static ObjectNode json(Outcome instance) {
    ObjectNode line =
        line("instance")
            .put("id", instance.id())
            .put("processId", instance.processId())
            .put("state", instance.state().name());
    if (!instance.place().isEmpty()) line.put("place", instance.place());
    if (!instance.key().isEmpty()) line.put("processInstanceKey", instance.key());
    instance.counts().forEach(line.putObject("counts")::put);
    addNotes(line.putArray("read"), instance, Notes.Kind.READ);
    addNotes(line.putArray("workedOut"), instance, Notes.Kind.WORKED_OUT);
    addNotes(line.putArray("lost"), instance, Notes.Kind.LOST);
    ArrayNode faults = line.putArray("faults");
    for (Outcome.Fault fault : instance.faults())
      faults.addObject().put("at", fault.path()).put("message", fault.message());
    return line;
  }

  private static void addNotes(ArrayNode list, Outcome instance, Notes.Kind kind) {
    for (Notes.Note note : instance.notes().of(kind))
      list.addObject().put("at", note.elementId()).put("message", note.text());
  }

  private ObjectNode json(Summary summary) {
    ObjectNode line = line("summary").put("isWhole", summary.isWhole());
    ObjectNode files = line.putObject("files");
    for (Placement.State state : Placement.State.values())
      files.put(state.name(), summary.files(state));
    ObjectNode instances = line.putObject("instances");
    for (Outcome.State state : Outcome.State.values())
      instances.put(state.name(), summary.instances(state));
    line.put("withLosses", summary.withLosses()).put("messages", summary.messages());
    ArrayNode paused = line.putArray("pausedStartTimers");
    for (Name name : summary.heldStartTimers())
      paused.addObject().put("processId", name.id()).put("tenantId", name.tenantId());
    summary.losses().forEach(line.putArray("losses")::add);
    summary.problems().forEach(line.putArray("problems")::add);
    if (hasKeys(summary)) line.put("table", String.valueOf(options.table()));
    return line;
  }

  private static ObjectNode line(String type) {
    return Json.MAPPER.createObjectNode().put("type", type);
  }
}
