package io.skep.bootstrap.permission;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// Reads the audit entries of one user's successful calls. Items of batch operations are left out,
/// because they come later.
public final class AuditTrail {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Client client;
  private final String token;
  private final String actor;
  private final Set<String> seen = new HashSet<>();

  /// @param token of a caller who can read all entries
  public AuditTrail(Client client, String token, String actor) {
    this.client = client;
    this.token = token;
    this.actor = actor;
  }

  /// The distinct kinds of the entries since the last call, such as `JOB UPDATE`, or `backup` for
  /// an action without an operation type. Empty if there are none.
  public String takeNew() {
    String search =
        """
        {"filter":{"actorId":"%s","result":"SUCCESS"},"sort":[{"field":"timestamp","order":"DESC"}],"page":{"limit":30}}
        """
            .formatted(actor);
    var kinds = new TreeSet<String>();
    for (JsonNode entry : read(search).get("items")) {
      boolean isItem =
          !entry.get("batchOperationKey").isNull()
              && !entry.get("entityType").asText().equals("BATCH");
      if (seen.add(entry.get("auditLogKey").asText()) && !isItem) kinds.add(kindOf(entry));
    }
    return String.join(", ", kinds);
  }

  private static String kindOf(JsonNode entry) {
    String operation = entry.get("operationType").asText();
    return operation.equals("UNKNOWN")
        ? entry.get("entityDescription").asText().replaceFirst(": .*", "")
        : entry.get("entityType").asText() + " " + operation;
  }

  private JsonNode read(String search) {
    try {
      return JSON.readTree(
          client.send(token, "POST /v2/audit-logs/search", search, Client.PATIENCE).text());
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
