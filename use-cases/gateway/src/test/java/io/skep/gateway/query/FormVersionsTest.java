package io.skep.gateway.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Hit;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each form has the key that follows that of its deployment.
class FormVersionsTest {
  private static Hit form(long deploymentKey, boolean isLatest, boolean isWithheld, String... ids) {
    var values = new Object[Entity.FORM.fields().size()];
    values[FormFields.DEPLOYMENT_KEY.index()] = deploymentKey;
    values[FormFields.IS_LATEST_VERSION.index()] = isLatest;
    values[FormFields.IS_WITHHELD.index()] = isWithheld;
    values[FormFields.WITHHELD_PROCESS_IDS.index()] = List.of(ids);
    return new Hit(deploymentKey + 1, Arrays.asList(values));
  }

  /// The key of the form that a process version uses; 0 if there is none.
  private static long latestFor(String processId, long deploymentKey, Hit... forms) {
    var values = new Object[Entity.PROCESS_DEFINITION.fields().size()];
    values[ProcessDefinitionFields.PROCESS_DEFINITION_ID.index()] = processId;
    values[ProcessDefinitionFields.DEPLOYMENT_KEY.index()] = deploymentKey;
    var process = new Hit(1, Arrays.asList(values));
    return FormVersions.latestFor(process, List.of(forms)).map(Hit::id).orElse(0L);
  }

  @Test
  void shouldGiveAStagedFormOnlyToTheVersionsOfItsDeployment() {
    Hit released = form(10, true, false);
    Hit staged = form(20, false, true, "order");

    assertEquals(11, latestFor("order", 10, released, staged));
    assertEquals(21, latestFor("order", 20, released, staged));
    assertEquals(11, latestFor("refund", 5, released, staged));
    assertEquals(0, latestFor("order", 10, staged));
  }

  @Test
  void shouldKeepTheFormerFormForAProcessThatWasNotPromotedWithTheOthers() {
    Hit former = form(10, false, false);
    Hit promoted = form(20, true, false, "refund");

    assertEquals(21, latestFor("order", 20, former, promoted));
    assertEquals(11, latestFor("refund", 10, former, promoted));
    assertEquals(21, latestFor("other", 5, former, promoted));
  }

  @Test
  void shouldUseARolledBackFormIfThereIsNoOther() {
    assertEquals(21, latestFor("order", 10, form(20, true, true, "order")));
  }
}
