package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.port.in.OutdatedJobs;
import java.util.List;

/// What the migration of one instance and of many read and write about job types.
public final class MigrationJobs {
  private MigrationJobs() {}

  /// The field `recreateJobTypes` of a plan; empty if it is missing.
  public static List<String> recreatedTypes(JsonBody plan) {
    List<String> types = plan.texts("recreateJobTypes");
    if (types.size() <= OutdatedJobs.MAX_TYPES) return types;
    throw Problem.invalid(
        "Expected recreateJobTypes to have at most %d types, but it has %d"
            .formatted(OutdatedJobs.MAX_TYPES, types.size()));
  }

  /// Writes the field `outdatedJobs` of a dry run.
  public static JsonWriter write(List<OutdatedJobs.Group> groups, JsonWriter out) {
    out.openArray("outdatedJobs");
    for (OutdatedJobs.Group each : groups)
      out.open()
          .text("jobType", each.job().type())
          .textOrNull("targetJobType", each.job().targetType())
          .number("count", each.count())
          .bool("hasWorker", each.hasWorker())
          .close();
    return out.closeArray();
  }
}
