package io.skep.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ProblemCode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import picocli.CommandLine.Option;

/// The option of the commands that end a job in place of its worker.
final class LeaseOverride {
  @Option(names = "--override-lease", description = "Proceed even if a worker has leased the job")
  private boolean isWanted;

  /// Sends what ends a job.
  ///
  /// @throws Problem if the job is leased and the option is not given
  JsonNode post(Server server, String path, ObjectNode body) {
    try {
      return server.post(path, isWanted ? body.deepCopy().put("jobLeaseToken", "*") : body);
    } catch (Problem.Refusal e) {
      if (!e.hasCode(ProblemCode.JOB_LEASED)) throw e;
      throw new Problem(
          "A worker has leased the job and may still be working on it. To proceed anyway, add --override-lease",
          e);
    }
  }
}
