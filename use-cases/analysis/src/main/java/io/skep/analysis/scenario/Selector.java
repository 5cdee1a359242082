package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import java.util.stream.Stream;

/// Selects by several properties, all of which must match. An empty text matches everything.
public record Selector(
    Kind kind, String processId, String elementId, String elementName, String jobType) {

  /// What a selector is restricted to.
  public enum Kind {
    ANY(""),
    JOB("a job"),
    USER_TASK("a user task"),
    TASK_LISTENER("the job of a task listener"),
    AD_HOC("the job of an ad-hoc sub-process");

    final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  boolean matches(String process, String id, ModelNames names) {
    return fits(processId, process)
        && fits(elementId, id)
        && fits(ModelNames.plain(elementName), names.nameOf(process, id));
  }

  boolean matches(Waiting waiting, Sandbox sandbox, ModelNames names) {
    Job job = sandbox.state().jobs().get(waiting.key());
    Place place = sandbox.state().elements().get(waiting.elementInstanceKey()).place();
    boolean hasKind =
        switch (kind) {
          case ANY -> true;
          case JOB -> job != null;
          case USER_TASK -> job == null || job.type().equals(UserJobTask.JOB_TYPE);
          case TASK_LISTENER -> job != null && job.origin().kind().isTaskListener();
          case AD_HOC -> job != null && job.origin().kind() == JobKind.AD_HOC_SUB_PROCESS;
        };
    return hasKind
        && fits(jobType, job == null ? "" : job.type())
        && matches(place.definition().bpmnProcessId(), place.element().id(), names);
  }

  private static boolean fits(String wanted, String actual) {
    return wanted.isEmpty() || wanted.equals(actual);
  }

  /// The properties that are set, the most specific first.
  Stream<String> values() {
    return Stream.of(elementId, elementName, jobType, processId).filter(one -> !one.isEmpty());
  }

  /// The oldest that matches.
  public Target target() {
    return new Target(values().findFirst().orElse(""), JsonObject.empty(), 1, this);
  }
}
