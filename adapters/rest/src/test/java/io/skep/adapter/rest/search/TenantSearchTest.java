package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.view.Entity;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantSearchTest {
  private static final long OURS = SearchFixture.spread(1);
  private static final long THEIRS = SearchFixture.spread(2);

  private final SearchFixture asked = new SearchFixture();

  TenantSearchTest() {
    for (Entity entity : Entity.values()) {
      put(entity, OURS, "ours");
      put(entity, THEIRS, "theirs");
    }
  }

  /// An item all of whose texts are the tenant's id, and all of whose keys are its own.
  private void put(Entity entity, long key, String tenantId) {
    var values = new ArrayList<Object>();
    for (Field field : entity.fields()) {
      if (field.type() == FieldType.TEXT) values.addAll(List.of(field.name(), tenantId));
      if (field.type() == FieldType.TEXTS) values.addAll(List.of(field.name(), List.of(tenantId)));
      if (field.equals(WaitStateFields.DETAILS))
        values.addAll(List.of(field.name(), "{\"waitStateType\":\"JOB\"}"));
      boolean isOuter = field.name().startsWith("parent") || field.name().contains("Scope");
      if (field.type() == FieldType.KEY && !isOuter) values.addAll(List.of(field.name(), key));
    }
    asked.with(entity, key, values.toArray());
  }

  /// What comes back, a problem included.
  private String call(Route route, long key) {
    String call = "%s %s".formatted(route.method(), route.path()).replace("{key}", "" + key);
    if (route.path().startsWith("/v2/batch-operations/") && route.method().equals("POST"))
      return "";
    try {
      Response response = asked.response(call, "{}");
      // Made-up items lack what some calls need.
      return response == null ? "" : new String(response.body(), UTF_8);
    } catch (Problem refused) {
      return refused.getMessage();
    }
  }

  @Test
  void shouldHideOtherTenantsDataOnEveryRoute() {
    // given
    var telling = new ArrayList<String>();
    for (Route route : asked.table.routes())
      if (call(route, THEIRS).contains("theirs")) telling.add(route.path());
    assertTrue(telling.size() > 20, telling::toString);

    // when
    asked.by("ours", "other");

    // then
    for (Route route : asked.table.routes()) {
      assertFalse(call(route, THEIRS).contains("theirs"), route.path());
      if (telling.contains(route.path()))
        assertTrue(call(route, OURS).contains("ours"), route.path());
    }
  }

  @Test
  void shouldCountOwnThingsAlone() {
    // when
    var page = asked.by("ours").json("POST /v2/process-instances/search", "{}").path("page");

    // then
    assertEquals(1, page.path("totalItems").asInt());
  }
}
