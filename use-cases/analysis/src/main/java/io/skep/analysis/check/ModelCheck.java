package io.skep.analysis.check;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.SyntaxMessages;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.domain.limit.LimitExceededException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks files as one deployment, in memory.
public final class ModelCheck {
  /// How many commands the search of one process runs by default.
  public static final int DEFAULT_MAX_STEPS = 10_000;

  /// The heap of a broker with the default `SKEP_MEMORY`, on which the deployment limits depend.
  private static final long BROKER_HEAP_BYTES = 740L << 20;

  /// Where a check runs.
  ///
  /// @param room `null` for no limits. If it throws [Sandbox.OutOfRoom] in a search, that search is
  ///   incomplete. Once it has thrown, it must throw on every call
  /// @param deployed what exists besides the files; `null` for nothing
  /// @param fileName the only file to report warnings for; `null` for all
  /// @param compared the rules whose results to compare with those of the files; `null` for none
  public record Setting(
      Sandbox.@Nullable Room room,
      ModelLint.@Nullable Catalog deployed,
      @Nullable String fileName,
      @Nullable ModelRules compared) {
    /// A setting that compares no rules.
    public Setting(
        Sandbox.@Nullable Room room,
        ModelLint.@Nullable Catalog deployed,
        @Nullable String fileName) {
      this(room, deployed, fileName, null);
    }

    private boolean reports(String file) {
      return fileName == null || fileName.equals(file);
    }
  }

  private ModelCheck() {}

  /// As [#run(List, ProcessReader, int)], with [#DEFAULT_MAX_STEPS].
  public static CheckReport run(List<Resource> files, ProcessReader reader) {
    return run(files, reader, DEFAULT_MAX_STEPS);
  }

  /// Deploys the files to an engine in memory, looks for warnings, and explores each process. The
  /// same files always give the same report. Faults in the files are findings, never exceptions.
  ///
  /// @param files their names may be paths, with `/` or `\`
  /// @param maxSteps how many commands the search of one process may run, 1 or more
  public static CheckReport run(List<Resource> files, ProcessReader reader, int maxSteps) {
    return runAndCompare(files, reader, maxSteps, null);
  }

  /// As [#run(List, ProcessReader, int)], and finds the results that differ under other rules.
  ///
  /// @param compared `null` for no comparison
  public static CheckReport runAndCompare(
      List<Resource> files, ProcessReader reader, int maxSteps, @Nullable ModelRules compared) {
    try {
      DeploymentLimits.check(files, BROKER_HEAP_BYTES);
    } catch (LimitExceededException e) {
      Finding tooLarge = DeploymentErrors.ofAllFiles(String.valueOf(e.getMessage()));
      List<String> names = files.stream().map(Resource::name).toList();
      return new CheckReport(names, List.of(tooLarge), List.of());
    }
    return run(files, reader, maxSteps, new Setting(null, null, null, compared));
  }

  /// As [#run(List, ProcessReader, int)], for files that are within the limits of a deployment.
  ///
  /// @throws Sandbox.OutOfRoom if the deployment alone uses up the room
  public static CheckReport run(
      List<Resource> files, ProcessReader reader, int maxSteps, Setting setting) {
    List<String> names = files.stream().map(Resource::name).toList();
    var parsed = new ParsedModels(reader);
    // A client sends the name without its directory, and that is the ID of a plain resource.
    ProcessReader byFileName =
        (path, content) -> parsed.read(path.replaceFirst("(?s).*[/\\\\]", ""), content);
    List<SourceFile> sources = files.stream().map(file -> new SourceFile(file, reader)).toList();

    var findings = new ArrayList<Finding>();
    var sandbox = new Sandbox(byFileName, 0, 0);
    Sandbox.Room room = setting.room();
    if (room != null) sandbox.limitMemory(room);
    if (sandbox.deploy(files) instanceof Rejection rejection)
      findings.addAll(DeploymentErrors.of(SyntaxMessages.explain(rejection.message()), sources));

    var catalog = new CheckedFiles(setting.deployed());
    var data = new DataCheck(reader, setting.fileName(), setting.deployed());
    var deployable = new ArrayList<Resource>();
    var models = new ArrayList<ProcessModel>();
    var searches = new Searches(maxSteps, room == null ? _ -> {} : room::take);
    for (int i = 0; i < files.size(); i++) {
      Resource file = files.get(i);
      Reading reading = byFileName.read(file.name(), file.content());
      catalog.add(reading, file, reader);
      data.add(file, reading, sources.get(i));
      if (setting.reports(file.name()))
        findings.addAll(RuleFindings.of(file, reading, reader, setting.compared()));
      if (!(reading instanceof ProcessReader.Readable readable) || !readable.objections().isEmpty())
        continue;
      if (setting.reports(file.name())) deployable.add(file);
      models.addAll(readable.processes());
      for (ProcessModel model : readable.processes())
        searches.add(model, sources.get(i), setting.reports(file.name()));
    }
    findings.replaceAll(data::withPlace);
    findings.addAll(searches.run());
    for (Finding warning :
        ModelLint.of(deployable, reader, () -> models, catalog, Integer.MAX_VALUE))
      if (!repeatsError(warning, findings)) findings.add(warning);
    findings.addAll(data.run());
    findings.removeIf(each -> each.rule() != Rule.DEPLOYMENT && !setting.reports(each.file()));
    findings.sort(
        Comparator.<Finding>comparingInt(each -> names.indexOf(each.file()))
            .thenComparingInt(Finding::line));
    var explorations = new ArrayList<>(searches.explorations());
    for (CheckReport.Exploration table : data.incompleteSearches())
      if (setting.reports(table.file())) explorations.add(table);
    return new CheckReport(names, List.copyOf(findings), List.copyOf(explorations));
  }

  /// A missing resource is an error if the element has the binding type `deployment`.
  private static boolean repeatsError(Finding warning, List<Finding> findings) {
    return findings.stream()
        .anyMatch(
            each ->
                each.rule() == Rule.DEPLOYMENT
                    && each.file().equals(warning.file())
                    && each.elementId().equals(warning.elementId()));
  }

  private static final class CheckedFiles implements ModelLint.Catalog {
    private final Map<Kind, Set<String>> ids = new EnumMap<>(Kind.class);

    /// All IDs in the files that have errors. References to them are not reported as well.
    private final Set<String> inRejectedFiles = new HashSet<>();

    private final ModelLint.@Nullable Catalog deployed;

    CheckedFiles(ModelLint.@Nullable Catalog deployed) {
      this.deployed = deployed;
    }

    void add(Reading reading, Resource file, ProcessReader reader) {
      switch (reading) {
        case ProcessReader.Readable readable ->
            readable.processes().forEach(each -> of(Kind.PROCESS).add(each.bpmnProcessId()));
        case ProcessReader.Decisions(var model, _) ->
            model.decisions().forEach(each -> of(Kind.DECISION).add(each.id()));
        case ProcessReader.Document document -> {
          if (document.kind() == ResourceKind.FORM) of(Kind.FORM).add(document.id());
        }
        case ProcessReader.Unreadable _ -> inRejectedFiles.addAll(reader.positions(file).keySet());
      }
    }

    private Set<String> of(Kind kind) {
      return ids.computeIfAbsent(kind, _ -> new HashSet<>());
    }

    @Override
    public boolean lacks(Kind kind, String id) {
      return !of(kind).contains(id)
          && !inRejectedFiles.contains(id)
          && (deployed == null || deployed.lacks(kind, id));
    }

    @Override
    public boolean lacksDefault(Kind kind, String id) {
      return !of(kind).contains(id)
          && !inRejectedFiles.contains(id)
          && deployed != null
          && deployed.lacksDefault(kind, id);
    }

    @Override
    public Collection<String> suggestions(Kind kind) {
      if (deployed == null) return of(kind);
      return Stream.concat(of(kind).stream(), deployed.suggestions(kind).stream()).toList();
    }

    @Override
    public String absence() {
      return deployed == null ? "is not in the checked files" : deployed.absence();
    }
  }
}
