package io.skep.adapter.history.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.rollout.ProcessRelease;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.WithheldDeployment;
import io.skep.domain.engine.process.deployment.rollout.WithheldVersion;
import io.skep.domain.json.JsonArray;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The history's copy of what [Rollouts#SETTING] withholds. [LatestVersions] derives fields from
/// it. The setting precedes the versions of a staged deployment, so it is not a column of theirs.
final class WithheldVersions {
  /// The `state` of a deployment in which at least one process version is not withheld.
  static final int RELEASED = 0;

  static final int ROLLED_BACK = 1;
  static final int STAGED = 2;

  private WithheldVersions() {}

  static void createTables(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS withheld_version(processDefinitionId TEXT, tenantId TEXT,"
            + " version INTEGER, deploymentKey INTEGER,"
            + " PRIMARY KEY(processDefinitionId, tenantId, version, deploymentKey)) WITHOUT ROWID");
    statement.execute(
        "CREATE TABLE IF NOT EXISTS withheld_deployment(id INTEGER PRIMARY KEY, state INTEGER,"
            + " processIds TEXT)");
  }

  static void clear(Statement statement) throws SQLException {
    statement.execute("DELETE FROM withheld_version");
    statement.execute("DELETE FROM withheld_deployment");
  }

  /// Replaces the copy, within the transaction that is open.
  static void write(Rollouts rollouts, Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      clear(statement);
    }
    writeVersions(rollouts, connection);
    writeDeployments(rollouts, connection);
  }

  private static void writeVersions(Rollouts rollouts, Connection connection) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT OR REPLACE INTO withheld_version VALUES(?, ?, ?, ?)")) {
      for (ProcessRelease process : rollouts.processes()) {
        for (WithheldVersion each : process.withheld()) {
          insert.setString(1, process.bpmnProcessId());
          insert.setString(2, Tenants.ofQualified(process.name()));
          insert.setInt(3, each.version());
          insert.setLong(4, each.deploymentKey());
          insert.executeUpdate();
        }
      }
    }
  }

  private static void writeDeployments(Rollouts rollouts, Connection connection)
      throws SQLException {
    Map<Long, List<String>> processIds = new TreeMap<>();
    for (ProcessRelease process : rollouts.processes())
      for (WithheldVersion each : process.withheld())
        if (each.deploymentKey() != 0)
          processIds
              .computeIfAbsent(each.deploymentKey(), _ -> new ArrayList<>())
              .add(process.bpmnProcessId());
    Map<Long, Integer> states = new TreeMap<>();
    for (long key : processIds.keySet()) states.put(key, RELEASED);
    for (WithheldDeployment each : rollouts.deployments())
      states.put(each.key(), each.wasReleased() ? ROLLED_BACK : STAGED);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO withheld_deployment VALUES(?, ?, ?)")) {
      for (Map.Entry<Long, Integer> each : states.entrySet()) {
        List<String> ids = processIds.getOrDefault(each.getKey(), List.of());
        insert.setLong(1, each.getKey());
        insert.setInt(2, each.getValue());
        insert.setString(3, new String(JsonArray.ofTexts(ids), UTF_8));
        insert.executeUpdate();
      }
    }
  }
}
