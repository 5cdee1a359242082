package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.FuzzTarget;
import io.skep.domain.search.QueryForm;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.io.IOException;
import java.util.List;

/// The body of a search is refused, or gives a search that a broker can read.
final class FilterFuzzTest extends FuzzTarget {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Override
  protected List<byte[]> seeds() {
    return texts(
        """
        {"filter":{"state":{"$in":["ACTIVE"]},"processInstanceKey":{"$neq":"12"},"hasIncident":true,\
        "tags":["a"],"$or":[{"startDate":{"$gte":"2026-01-01T00:00:00.5+01:00"}},{"tenantId":"t"}]}}""",
        """
        {"filter":{"variables":[{"name":"a","value":{"$like":"\\"b*?"}},{"name":"c","value":{"$exists":false}}]}}""",
        """
        {"filter":{"localVariables":[{"name":"a","value":"1"}],"priority":{"$lt":5},"candidateGroup":"g"}}""",
        """
        {"filter":{"name":{"$notIn":["a","b"]},"value":{"$eq":"{}"},"isTruncated":false}}""",
        """
        {"filter":{"isLatestVersion":true,"version":3},"page":{"from":10,"limit":5}}""",
        """
        {"sort":[{"field":"tenantId","order":"DESC"}],"page":{"after":"WyJhIiwxXQ==","before":null}}""");
  }

  @Override
  protected void check(byte[] input) {
    JsonNode body;
    try {
      body = JSON.readTree(input);
    } catch (IOException _) {
      return;
    }
    for (Entity entity : Entity.values()) {
      try {
        byte[] sent = QueryForm.write(SearchReader.read(entity, body, false));
        assertArrayEquals(sent, QueryForm.write(QueryForm.read(sent)));
      } catch (Problem e) {
        assertFalse(e.getMessage().isBlank());
      }
    }
  }
}
