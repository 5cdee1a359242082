package io.skep.adapter.rest.job;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.query.JobTypeReads;

/// The settings of job types as JSON.
final class JobTypeJson {
  private JobTypeJson() {}

  static JobLimit limit(JsonBody body) {
    return new JobLimit(
        count(body, "maxActive"),
        count(body, "rate"),
        body.number("period", JobLimit.USUAL_PERIOD_MS),
        body.text("key", ""),
        count(body, "maxActivePerKey"),
        count(body, "ratePerKey"));
  }

  /// Rejects 0, which could mean either no jobs or no limit.
  private static int count(JsonBody body, String name) {
    int count = body.smallNumber(name, 0);
    if (count != 0 || !body.has(name)) return count;
    throw Problem.invalid(
        "Expected %s to be 1 to %d, but it is 0: omit it for no limit, or pause the job type to activate no jobs"
            .formatted(name, JobLimit.MOST_JOBS));
  }

  static Response of(JobTypeReads.Overview overview) {
    var out = new JsonWriter().open().bool("isComplete", overview.isComplete()).openArray("items");
    for (JobTypeReads.JobType type : overview.types()) write(type.setting(), type.usage(), out);
    out.closeArray().openArray("pausedProcesses");
    for (PausedProcess process : overview.pausedProcesses())
      out.open()
          .text("processDefinitionId", process.bpmnProcessId())
          .text("tenantId", process.tenantId())
          .close();
    return Response.json(out.closeArray().close());
  }

  private static void write(JobTypeSetting setting, JobTypeUsage usage, JsonWriter out) {
    out.open()
        .text("jobType", setting.type())
        .text("tenantId", setting.tenantId())
        .bool("isPaused", setting.isPaused());
    JobLimit limit = setting.limit();
    if (limit == null) out.nothing("limit");
    else write(limit, out.open("limit"));
    RetryPolicyJson.write("retryPolicy", setting.retryPolicy(), out);
    out.number("waiting", usage.waiting());
    count("active", usage.active(), limit != null, out);
    count("recent", usage.recent(), limit != null && limit.rate() > 0, out);
    out.bool("isHeldBack", usage.isHeldBack()).number("heldBackKeys", usage.heldBackKeys()).close();
  }

  private static void write(JobLimit limit, JsonWriter out) {
    count("maxActive", limit.maxActive(), limit.maxActive() > 0, out);
    count("rate", limit.rate(), limit.rate() > 0, out);
    out.number("period", limit.periodMs()).textOrNull("key", limit.key());
    count("maxActivePerKey", limit.maxActivePerKey(), limit.maxActivePerKey() > 0, out);
    count("ratePerKey", limit.ratePerKey(), limit.ratePerKey() > 0, out);
    out.close();
  }

  private static void count(String name, long count, boolean isThere, JsonWriter out) {
    if (isThere) out.number(name, count);
    else out.nothing(name);
  }
}
