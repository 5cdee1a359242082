package io.skep.adapter.history.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.StoreFixture;
import io.skep.domain.Seeds;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.Search;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Comparisons within the values of variables find what [SearchModel] finds.
@Tag("slow")
class MemberSearchTest {
  @TempDir private Path directory;

  @Test
  void shouldFindTheVariablesWhoseMembersFit() {
    Seeds.of(5, this::run);
  }

  private void run(SplittableRandom random) throws Exception {
    try (var store =
        new StoreFixture(Files.createTempDirectory(directory, "run").resolve("1.db"))) {
      // given
      var draw = new RandomSearch(random);
      for (int id = 1; id <= 60; id++) {
        store.batch.begin(Entity.VARIABLE, id).set(VariableFields.VALUE, draw.json());
        store
            .batch
            .begin(Entity.CLUSTER_VARIABLE, id)
            .set(ClusterVariableFields.VALUE, draw.json());
      }
      store.write();
      var searcher = new Searcher(store.reader(), store.database);
      var model = new SearchModel();
      for (Entity entity : List.of(Entity.VARIABLE, Entity.CLUSTER_VARIABLE))
        model.add(entity, RandomFiles.all(searcher, entity));

      for (int i = 0; i < 200; i++) {
        // when
        Search search = draw.ofMembers();

        // then
        model.check(search, searcher::search);
        assertEquals(search, QueryForm.read(QueryForm.write(search)));
        // SQLite searches cluster variables.
        if (search.condition()
            instanceof Condition.Member(Condition.Compare compare, List<String> path)) {
          var ofCluster =
              new Condition.Member(
                  new Condition.Compare(
                      ClusterVariableFields.VALUE, compare.operator(), compare.values()),
                  path);
          model.check(RandomFiles.all(Entity.CLUSTER_VARIABLE).with(ofCluster), searcher::search);
        }
      }
    }
  }
}
