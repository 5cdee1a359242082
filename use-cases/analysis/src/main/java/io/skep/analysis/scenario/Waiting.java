package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.usertask.UserTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Something that a step can act on: a job, user task, timer, incident or element instance.
///
/// @param key of the job, user task, timer, incident or element instance
/// @param names by which a [Target] selects it, the most specific first
public record Waiting(long key, long elementInstanceKey, List<String> names) {

  /// The jobs that a worker can get and the user tasks that a user can complete, oldest first.
  ///
  /// A listener's job is named by its type and by `ELEMENT:listener`, so that a response for an
  /// element does not go to its listeners.
  public static List<Waiting> work(Sandbox sandbox) {
    var work = new ArrayList<Waiting>();
    for (Job job : sandbox.jobs())
      if (job.state() == JobState.ACTIVATABLE)
        work.add(new Waiting(job.key(), job.elementInstanceKey(), namesOf(job, sandbox)));
    for (UserTask task : sandbox.userTasks())
      if (task.waiting() == null)
        work.add(
            new Waiting(task.key(), task.elementInstanceKey(), namesOf(task.place(), sandbox)));
    work.sort(Comparator.comparingLong(Waiting::key));
    return work;
  }

  /// The timers, named by their events, oldest first.
  public static List<Waiting> timers(Sandbox sandbox) {
    var timers = new ArrayList<Waiting>();
    for (Timer timer : sandbox.timers()) {
      String id = timer.place().definition().model().element(timer.event()).id();
      timers.add(new Waiting(timer.key(), timer.elementInstanceKey(), namesOf(timer.place(), id)));
    }
    return timers;
  }

  /// The unresolved incidents, oldest first.
  public static List<Waiting> incidents(Sandbox sandbox) {
    var incidents = new ArrayList<Waiting>();
    for (Incident incident : sandbox.incidents())
      incidents.add(
          new Waiting(
              incident.key(), incident.elementInstanceKey(), namesOf(incident.place(), sandbox)));
    return incidents;
  }

  /// The active element instances and process instances, oldest first. The body of a multi-instance
  /// activity is named `ELEMENT:body`.
  public static List<Waiting> elements(Sandbox sandbox) {
    var elements = new ArrayList<Waiting>();
    for (ElementInstance element : sandbox.elements()) {
      boolean isBody = element.element().type() == ElementType.MULTI_INSTANCE_BODY;
      String id = element.element().id() + (isBody ? ":body" : "");
      elements.add(new Waiting(element.key(), element.key(), namesOf(element.place(), id)));
    }
    return elements;
  }

  /// The element ID.
  public String name() {
    return names.get(1);
  }

  /// The [Target#index] that selects it from a list by one of its names.
  public int indexAmong(List<Waiting> all, String name) {
    return 1
        + (int)
            all.stream()
                .takeWhile(each -> each.key != key)
                .filter(each -> each.names.contains(name))
                .count();
  }

  /// How messages show its element.
  String label(ModelNames models) {
    return models.labelOr(names.getFirst(), name());
  }

  private static List<String> namesOf(Job job, Sandbox sandbox) {
    if (Mocks.isMock(job.place())) return namesOf(job.place(), sandbox);
    JobKind kind = job.origin().kind();
    String suffix = kind.isListener() || kind.isTaskListener() ? ":listener" : "";
    var names = new ArrayList<>(namesOf(job.place(), job.place().element().id() + suffix));
    names.add(job.type());
    return names;
  }

  /// A mocked process has the names of its call activity, and its own ID.
  private static List<String> namesOf(Place place, Sandbox sandbox) {
    if (!Mocks.isMock(place)) return namesOf(place, place.element().id());
    var elements = sandbox.state().elements();
    Place caller = elements.get(elements.get(place.processInstanceKey()).callerKey()).place();
    var names = new ArrayList<>(namesOf(caller, caller.element().id()));
    names.add(place.definition().bpmnProcessId());
    return names;
  }

  private static List<String> namesOf(Place place, String id) {
    return List.of(place.definition().bpmnProcessId() + "/" + id, id);
  }
}
