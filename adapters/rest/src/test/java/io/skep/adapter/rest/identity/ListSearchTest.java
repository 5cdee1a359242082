package io.skep.adapter.rest.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.Seeds;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.ListSearch;
import io.skep.domain.search.Page;
import io.skep.domain.view.field.Hit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListSearchTest {
  private final List<Integer> million = IntStream.range(0, 1_000_000).boxed().toList();
  private static final List<String> FILTERS =
      List.of(
          "{}",
          "{'id':'1000007'}",
          "{'id':{'$in':['1000030','none','1000002','1000030']}}",
          "{'id':{'$like':'100001?'},'name':{'$neq':'n3'}}",
          "{'id':{'$like':'*1'}}",
          "{'name':'n2'}");
  private static final List<String> SORTS =
      List.of(
          "[]",
          "[{'field':'id','order':'DESC'}]",
          "[{'field':'name'}]",
          "[{'field':'name','order':'DESC'}]");

  private int reads;
  private final DirectoryList<Integer> list =
      new DirectoryList<Integer>().text("id", this::idOf).text("name", item -> "n" + item % 5);

  private String idOf(int item) {
    reads++;
    return Integer.toString(1_000_000 + item);
  }

  private ListSearch<Integer> search(String body) {
    try {
      return list.search(new ObjectMapper().readTree(body.replace('\'', '"')), filter -> filter);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldFindWhatSortingAllMatchesFinds() {
    List<Integer> items = million.subList(0, 40);
    Seeds.of(
        3,
        random -> {
          for (String filter : FILTERS) {
            for (String sort : SORTS) {
              var asked = search("{'filter':%s,'sort':%s}".formatted(filter, sort));
              var at = Cursor.of(ListSearch.rowOf(random.nextInt(45), list), asked.orders());
              int limit = random.nextInt(1, 15);
              compare(asked, new Page(limit, random.nextInt(12), null, null), items);
              compare(asked, new Page(limit, 3, at, null), items);
              compare(asked, new Page(limit, 3, null, at), items);
            }
          }
        });
  }

  private void compare(ListSearch<Integer> asked, Page page, List<Integer> items) {
    var check = new ConditionCheck(_ -> List.of());
    List<Hit> matches =
        items.stream()
            .map(item -> ListSearch.rowOf(item, list))
            .filter(row -> check.holds(asked.filter(), row))
            .toList();
    var search = new ListSearch<>(asked.id(), asked.filter(), asked.orders(), page, list);
    assertEquals(Hits.pageOf(matches, asked.orders(), page), search.run(items), search::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'sort':[{'field':'id','order':'DESC'}],'page':{'from':900000}}",
        "{'filter':{'id':'1765432'}}",
        "{'filter':{'id':{'$like':'176543*'}}}"
      })
  void shouldReadFewOfAMillionItemsById(String body) {
    assertTrue(search(body).run(million).total() > 0);
    assertTrue(reads < 300, reads + " reads");
  }

  @Test
  void shouldStopCountingManyMatches() {
    Hits hits = search("{'filter':{'name':{'$exists':true}}}").run(million);

    assertEquals(ListSearch.MAX_COUNT, hits.total());
    assertTrue(hits.isTotalOpen());
    assertTrue(reads < 2 * ListSearch.MAX_COUNT, reads + " reads");
  }
}
