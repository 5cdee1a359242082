package io.skep.adapter.export;

import io.skep.domain.engine.RecordContext;
import io.skep.domain.engine.element.Place;
import io.skep.domain.engine.usertask.UserTaskDetails;
import io.skep.domain.engine.usertask.UserTaskEvent;

/// What the steps of tasks for people are called.
final class UserTaskVocabulary {
  private UserTaskVocabulary() {}

  static Vocabulary of(UserTaskEvent event, RecordContext context) {
    return new Vocabulary("USER_TASK", event.step().name(), to -> write(event, context, to));
  }

  private static void write(UserTaskEvent event, RecordContext context, JsonLine to) {
    UserTaskDetails details = event.details();
    Place place = event.place();
    to.number("userTaskKey", event.key())
        .text("assignee", details.assignee())
        .texts("candidateGroupsList", details.candidateGroups())
        .texts("candidateUsersList", details.candidateUsers())
        .text("dueDate", details.dueDate())
        .text("followUpDate", details.followUpDate())
        .number("formKey", details.formKey())
        .text("externalFormReference", details.externalForm())
        .number("priority", details.priority())
        .text("action", event.action())
        .texts("changedAttributes", event.changed())
        .json("variables", event.variables().toString())
        .text("elementId", place.element().id())
        .number("elementInstanceKey", place.key())
        .number("processInstanceKey", place.processInstanceKey());
    EventVocabulary.definition(place.definition(), to);
    to.number("processDefinitionVersion", place.definition().version());
    InstanceWords.root(context, to);
    InstanceWords.details(context, to);
  }
}
