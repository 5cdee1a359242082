package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.expression.DecisionOutline;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ModelReference.ToDeployed;
import io.skep.domain.expression.ModelReference.ToVariable;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.VariableRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks the decision tables of a set of files, and what its processes read from their forms and
/// decisions.
final class DataCheck {
  private static final String EMBEDDED_FORM = "camunda-forms:bpmn:";

  /// Of one process. Each of them is compared with all that the process reads.
  private static final int MAX_ELEMENTS = 200;

  /// Of the fields of a process's forms with what it reads.
  private static final long MAX_COMPARISONS = 2_000_000;

  private record InFile<T>(T part, SourceFile source) {}

  private record ProcessFile(Resource file, SourceFile source, List<ProcessModel> processes) {}

  private final ProcessReader reader;
  private final @Nullable String openFile;
  private final ModelLint.@Nullable Catalog deployed;
  private final Map<String, List<FormFields.Field>> formerFields = new HashMap<>();
  private final List<TableFindings> tables = new ArrayList<>();
  private final List<ProcessFile> processFiles = new ArrayList<>();
  private final Map<String, InFile<FormFields>> forms = new HashMap<>();
  private final Map<String, InFile<DecisionOutline.Result>> decisions = new HashMap<>();
  private final Set<String> variables = new HashSet<>();
  private final List<Finding> findings = new ArrayList<>();
  private final List<Exploration> skipped = new ArrayList<>();

  /// @param openFile gets the findings that concern it and a process; `null` for the process
  /// @param deployed `null` if there is nothing besides the files
  DataCheck(ProcessReader reader, @Nullable String openFile, ModelLint.@Nullable Catalog deployed) {
    this.deployed = deployed;
    this.reader = reader;
    this.openFile = openFile;
  }

  void add(Resource file, Reading reading, SourceFile source) {
    switch (reading) {
      case ProcessReader.Readable readable ->
          processFiles.add(new ProcessFile(file, source, readable.processes()));
      case ProcessReader.Document document -> {
        FormFields form =
            document.kind() == ResourceKind.FORM ? FormFields.of(file.content()) : null;
        if (form == null) return;
        forms.put(document.id(), new InFile<>(form, source));
        form.fields().forEach(field -> variables.add(field.path().getFirst()));
      }
      case ProcessReader.Decisions _, ProcessReader.Unreadable _ -> {
        DecisionOutline outline = reader.outline(file);
        if (!outline.isRead() && reading instanceof ProcessReader.Decisions)
          skip(source, "", "the tables of the file could not be analyzed");
        tables.add(new TableFindings(outline, source));
        outline.results().forEach((id, result) -> decisions.put(id, new InFile<>(result, source)));
      }
    }
  }

  /// Names the row and column in an error that is about a cell.
  Finding withPlace(Finding error) {
    Finding placed = error;
    for (TableFindings file : tables) placed = file.withPlace(placed);
    return placed;
  }

  /// What [#run] has left out.
  List<Exploration> incompleteSearches() {
    var all = new ArrayList<>(skipped);
    tables.forEach(file -> all.addAll(file.incompleteSearches()));
    return all;
  }

  private void skip(SourceFile source, String elementId, String reason) {
    skipped.add(new Exploration(source.name(), source.line(elementId), "", 0, reason));
  }

  private void skip(ProcessVariables process, String parts) {
    String id = process.model().bpmnProcessId();
    skip(
        process.source(),
        id,
        "process '%s' has too many %s to compare them with what it reads".formatted(id, parts));
  }

  /// To be called once, after all files are added.
  List<Finding> run() {
    processFiles.forEach(this::check);
    for (TableFindings file : tables) findings.addAll(file.warnings(variables));
    return findings.stream().distinct().toList();
  }

  private void check(ProcessFile file) {
    List<ModelReference> references = reader.references(file.file);
    for (ModelReference reference : references)
      if (reference instanceof ToVariable variable) variables.add(variable.name());
    ModelDescription description = reader.describe(file.file.content());
    if (forms.isEmpty() && decisions.isEmpty() && description.forms().embedded().isEmpty()) return;
    List<VariableRead> reads = reader.variableReads(file.file);
    for (ProcessModel model : file.processes) {
      // Camunda 7 has other rules for variables and for the results of decisions.
      if (model.camunda7() != null) continue;
      String id = model.bpmnProcessId();
      List<ModelReference> own =
          references.stream().filter(each -> each.bpmnProcessId().equals(id)).toList();
      var process =
          new ProcessVariables(
              model,
              file.source,
              own,
              reads.stream().filter(each -> each.bpmnProcessId().equals(id)).toList());
      checkForms(process, own, description);
      checkDecisions(process, own);
    }
  }

  private void checkForms(
      ProcessVariables process, List<ModelReference> references, ModelDescription description) {
    var byElement = new LinkedHashMap<String, InFile<FormFields>>();
    var former = new HashMap<String, List<FormFields.Field>>();
    for (ModelReference reference : references)
      if (reference instanceof ToDeployed target && target.kind() == Kind.FORM) {
        InFile<FormFields> form = forms.get(target.id());
        if (form == null) continue;
        byElement.put(target.elementId(), form);
        former.put(
            target.elementId(), formerFields.computeIfAbsent(target.id(), this::deployedFields));
      }
    for (Element element : process.model().elements())
      description
          .formKey(element.id())
          .filter(key -> key.startsWith(EMBEDDED_FORM))
          .flatMap(key -> description.embeddedForm(key.substring(EMBEDDED_FORM.length())))
          .map(schema -> FormFields.of(schema.getBytes(UTF_8)))
          .ifPresent(form -> byElement.put(element.id(), new InFile<>(form, process.source())));
    long fields = byElement.values().stream().mapToLong(form -> form.part.fields().size()).sum();
    if (byElement.size() > MAX_ELEMENTS || fields * process.reads().size() > MAX_COMPARISONS) {
      skip(process, "forms or fields");
      return;
    }
    List<FormFields> all = byElement.values().stream().map(InFile::part).distinct().toList();
    byElement.forEach(
        (id, form) ->
            report(
                new FormUse(process, id, form.part, all)
                    .mismatches(former.getOrDefault(id, List.of())),
                process,
                form));
  }

  private List<FormFields.Field> deployedFields(String formId) {
    String schema = deployed == null ? null : deployed.defaultForm(formId);
    FormFields form = schema == null ? null : FormFields.of(schema.getBytes(UTF_8));
    return form == null ? List.of() : form.fields();
  }

  private void checkDecisions(ProcessVariables process, List<ModelReference> references) {
    var byElement = new HashMap<String, InFile<DecisionOutline.Result>>();
    for (ModelReference reference : references)
      if (reference instanceof ToDeployed target && target.kind() == Kind.DECISION) {
        InFile<DecisionOutline.Result> decision = decisions.get(target.id());
        if (decision != null) byElement.put(target.elementId(), decision);
      }
    if (byElement.size() > MAX_ELEMENTS) {
      skip(process, "decisions");
      return;
    }
    for (Element element : process.model().elements()) {
      InFile<DecisionOutline.Result> decision = byElement.get(element.id());
      // A version tag may select another version than the one in the files.
      if (decision != null && element instanceof DecisionTask task && !isTagged(task))
        report(new DecisionUse(process, task, decision.part).mismatches(), process, decision);
    }
  }

  private static boolean isTagged(DecisionTask task) {
    return task.versionTag() != null || !task.binding().versionTag().isEmpty();
  }

  private void report(List<Mismatch> mismatches, ProcessVariables process, InFile<?> other) {
    boolean isOtherOpen =
        other.source.name().equals(openFile) && !process.source().name().equals(openFile);
    for (Mismatch each : mismatches)
      findings.add(
          (isOtherOpen ? other.source : process.source())
              .finding(
                  each.rule(),
                  each.read().bpmnProcessId(),
                  isOtherOpen ? each.partId() : each.read().elementId(),
                  each.message()));
  }
}
