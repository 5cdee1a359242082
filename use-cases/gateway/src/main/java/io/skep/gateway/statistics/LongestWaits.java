package io.skep.gateway.statistics;

import static io.skep.domain.view.ElementInstanceFields.ELEMENT_ID;
import static io.skep.domain.view.ElementInstanceFields.START_DATE;

import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.TimeStatistics.Durations;
import io.skep.port.in.query.TimeStatistics.OfElement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Looks up the oldest active instance of each element.
record LongestWaits(Queries queries, TenantScope scope, TimeConditions conditions) {

  /// Searches one element after the other, so that one request does not fill the queue of searches.
  CompletionStage<Durations> addTo(Durations durations) {
    List<String> busiest =
        durations.elements().stream()
            .filter(element -> element.figures().active() > 0)
            .sorted(Comparator.comparingLong(element -> -element.figures().active()))
            .limit(TimeStatistics.MAX_WAITS)
            .map(OfElement::elementId)
            .toList();
    var startsMs = new HashMap<String, Long>();
    CompletionStage<Void> searched = CompletableFuture.completedStage(null);
    for (String id : busiest) {
      searched =
          searched
              .thenCompose(_ -> queries.search(scope, oldest(id)))
              .thenAccept(
                  found -> found.hits().forEach(hit -> startsMs.put(id, START_DATE.of(hit))));
    }
    return searched.thenApply(
        _ ->
            new Durations(
                durations.instances(),
                durations.versions(),
                durations.elements().stream()
                    .map(
                        each ->
                            new OfElement(
                                each.elementId(), each.figures(), startsMs.get(each.elementId())))
                    .toList(),
                durations.onTime(),
                durations.coverage()));
  }

  private Search oldest(String elementId) {
    Condition condition =
        Condition.all(
            DurationTallies.activeElements(conditions).condition(),
            ELEMENT_ID.equalTo(elementId),
            START_DATE.exists(true));
    return new Search(
        Entity.ELEMENT_INSTANCE,
        condition,
        List.of(new Order(START_DATE, false)),
        Page.first(1),
        false);
  }
}
