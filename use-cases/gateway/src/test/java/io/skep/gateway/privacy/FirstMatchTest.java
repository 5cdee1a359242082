package io.skep.gateway.privacy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.protocol.QueryResult.ValuesFound;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Preview;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.history.Cancellation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An erasure by value does not read on after it has found the value in an instance.
class FirstMatchTest {
  private static final SearchedValues ADA = new SearchedValues(List.of("ada@example.com"));

  private final MemoryHistory history = new MemoryHistory();
  private int readFormerValues;
  private int pageItems = 1;

  /// Ends each page after [#pageItems], as large values do.
  private final class CutPages implements Queries {
    @Override
    public CompletionStage<Hits> search(TenantScope scope, Search search) {
      Hits all = history.search(1, 0, search, Cancellation.NEVER).toCompletableFuture().join();
      if (all.hits().isEmpty()) return completedFuture(all);
      List<Hit> page = all.hits().subList(0, Math.min(pageItems, all.hits().size()));
      if (search.entity() == Entity.VARIABLE_VALUE) readFormerValues += page.size();
      return completedFuture(new Hits(page, all.total(), false, true));
    }

    @Override
    public CompletionStage<List<Hit>> all(
        TenantScope scope, Entity entity, Condition condition, boolean whole) {
      return new Scan(search -> search(scope, search), entity, condition, whole).map(hit -> hit);
    }

    @Override
    public CompletionStage<Hit> one(TenantScope scope, Entity entity, Object key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<Tally.Group>> count(TenantScope scope, Tally tally) {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeEach
  void fill() {
    variable(10, 11, "log", 100, "\"ada@example.com\"");
    variable(10, 12, "copy", 100, "\"ada@example.com\"");
    // A longer word does not select its instance, so the search has to continue there.
    variable(20, 21, "log", 2, "\"de.ada@example.com\"");
    variable(20, 22, "owner", 100, "\"ada@example.com\"");
  }

  private void variable(long instance, long key, String name, int formerValues, String value) {
    history.put(1, Entity.PROCESS_INSTANCE, instance, Map.of("processInstanceKey", instance));
    history.put(
        1,
        Entity.VARIABLE,
        key,
        Map.of("variableKey", key, "processInstanceKey", instance, "name", name, "value", "0"));
    for (int i = 0; i < formerValues; i++)
      history.put(
          1,
          Entity.VARIABLE_VALUE,
          1_000 * key + i,
          Map.of("variableKey", key, "processInstanceKey", instance, "value", value));
  }

  private ValueMatches select() {
    var fixture = new CommandGatewayFixture();
    var membership = FakeMembership.withLeaders(1, 1);
    var nothing = new ValuesFound(new StateSearch.Page(List.of(), null), 0, 0);
    fixture.brokers.onSend = () -> fixture.brokers.last().answer(nothing);
    var state = new StateReads(fixture.gateway(membership), membership);
    return ValueMatches.find(new CutPages(), state, TenantScope.OFF, ADA);
  }

  @Test
  void shouldNotFillAPageWithTheLargeValuesOfOneInstance() {
    // given that a page could take all values of an instance
    pageItems = 1_000;
    String large = "\"ada@example.com " + "x".repeat(100_000) + "\"";
    for (long key = 3; key <= 5; key++) variable(key, key, "log", 100, large);

    // when
    ValueMatches matches = select();

    // then
    assertEquals(Set.of(3L, 4L, 5L, 10L, 20L), matches.instanceKeys);
    // The small values of the last instance fit on one page.
    assertEquals(8 + 4 + 4 + 4 + 102, readFormerValues);
  }

  @Test
  void shouldSelectAnInstanceByItsFirstMatch() {
    // when
    ValueMatches matches = select();

    // then
    assertEquals(Set.of(10L, 20L), matches.instanceKeys);
    assertEquals(4, readFormerValues);
  }

  @Test
  void shouldExplainEachVariableByItsFirstMatch() {
    // given
    List<Item> instances = List.of(new Item(10, 0), new Item(20, 0));
    var selected = new ErasureRecord(instances, List.of(), List.of(), List.of());

    // when
    List<Preview.Match> matches =
        new ErasureMatches(new CutPages(), TenantScope.OFF, selected)
            .byValues(ADA, List.of(Entity.values()));

    // then
    assertEquals(
        List.of(
            List.of("previous value of variable log", "previous value of variable copy"),
            List.of("previous value of variable owner")),
        matches.stream().map(Preview.Match::reasons).toList());
    assertEquals(5, readFormerValues);
  }
}
