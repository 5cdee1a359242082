package io.skep.adapter.rest.job;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.usertask.TaskListenerHeaders;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.http.JsonWriter;

/// Writes an activated job as JSON.
final class JobJson {
  private JobJson() {}

  static byte[] of(ActivatedJob job) {
    var body =
        new JsonWriter()
            .open()
            .text("type", job.type())
            .text("processDefinitionId", job.bpmnProcessId())
            .number("processDefinitionVersion", job.processDefinitionVersion())
            .text("elementId", job.elementId())
            .json("customHeaders", job.customHeaders())
            .text("worker", job.worker())
            .number("retries", job.retries())
            .number("deadline", job.deadlineMs())
            .json("variables", job.variables())
            .text("tenantId", job.tenantId())
            .key("jobKey", job.key())
            .key("processInstanceKey", job.processInstanceKey())
            .key("processDefinitionKey", job.processDefinitionKey())
            .key("elementInstanceKey", job.elementInstanceKey())
            .text("kind", ApiJobKind.of(job.kind()).name())
            .text("listenerEventType", JobListenerEventType.of(job.kind()).name())
            .texts("tags", job.tags())
            .nothing("rootProcessInstanceKey")
            .number("priority", job.priority())
            .textOrNull("businessId", job.businessId())
            .text("physicalTenantId", Tenants.PHYSICAL)
            .textOrNull("jobLeaseToken", job.leaseToken())
            // For clients from before the release of 8.10.
            .textOrNull("leaseToken", job.leaseToken());
    if (job.kind().isTaskListener()) write(TaskListenerHeaders.of(job.customHeaders()), body);
    else body.nothing("userTask");
    return body.close().bytes();
  }

  private static void write(TaskListenerHeaders task, JsonWriter body) {
    body.open("userTask")
        .text("action", task.action())
        .textOrNull("assignee", task.assignee())
        .texts("candidateGroups", task.candidateGroups())
        .texts("candidateUsers", task.candidateUsers())
        .texts("changedAttributes", task.changedAttributes())
        .textOrNull("dueDate", task.dueDate())
        .textOrNull("followUpDate", task.followUpDate())
        .keyOrNull("formKey", task.formKey())
        .number("priority", task.priority())
        .key("userTaskKey", task.userTaskKey())
        .close();
  }
}
