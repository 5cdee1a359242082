package io.skep.gateway.query;

import static io.skep.domain.access.MaskedVariables.MASK_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.access.Grants;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CausePayload;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Removes from a cause what its caller may not see, although the caller may read the instance.
final class CauseMasking {
  private static final Permit READ_CLUSTER_VARIABLE =
      new Permit(ResourceType.CLUSTER_VARIABLE, PermissionType.READ);

  private CauseMasking() {}

  /// Hides cluster variables, and an import's called instances, unless the grants cover them.
  static Hit restrict(Hit cause, Grants grants) {
    if (grants.isAll()) return cause;
    var hidden = new HashMap<Field, Object>();
    String read = CauseFields.CLUSTER_VARIABLES.of(cause);
    if (read != null && !covers(grants.reach(READ_CLUSTER_VARIABLE), read))
      hidden.put(CauseFields.CLUSTER_VARIABLES, CauseFields.HIDDEN);
    // The document also has the user tasks, which need permissions of their own.
    boolean readsImports =
        ReadRule.readsAll(grants, Entity.PROCESS_INSTANCE)
            && ReadRule.readsAll(grants, Entity.TASK);
    if (CauseFields.IMPORTED_INSTANCE.of(cause) != null && !readsImports)
      hidden.put(CauseFields.IMPORTED_INSTANCE, CauseFields.HIDDEN);
    return Masking.with(cause, hidden);
  }

  private static boolean covers(Reach reach, String clusterVariables) {
    JsonObject groups = JsonObject.ofCanonical(clusterVariables.getBytes(UTF_8));
    for (int group = 0; group < groups.size(); group++) {
      JsonObject variables = JsonObject.ofCanonical(groups.value(group));
      for (int i = 0; i < variables.size(); i++) if (!reach.has(variables.name(i))) return false;
    }
    return true;
  }

  /// Masks the personal variables. A reference to one becomes a mask too, because it would reveal
  /// that the value is long.
  static Hit mask(Hit cause, MaskedVariables masked) {
    CausePayload payload =
        CausePayload.of(cause)
            .inlining(each -> masked.has(each.name()) ? MASK_JSON.getBytes(UTF_8) : null);
    Map<Field, @Nullable Object> changes = new HashMap<>();
    changes.put(
        CauseFields.VARIABLES,
        new CausePayload(masked.mask(payload.inline()), payload.stored()).inlineText());
    changes.put(CauseFields.STORED_VARIABLES, payload.storedText());
    String details = CauseFields.DETAILS.of(cause);
    if (details != null)
      changes.put(
          CauseFields.DETAILS, new String(maskNested(details.getBytes(UTF_8), masked), UTF_8));
    // An import has values without the names of their variables, such as the items of a loop.
    if (CauseFields.IMPORTED_INSTANCE.of(cause) != null)
      changes.put(CauseFields.IMPORTED_INSTANCE, CauseFields.HIDDEN);
    return Masking.with(cause, changes);
  }

  private static byte[] maskNested(byte[] json, MaskedVariables masked) {
    if (json[0] == '[') return maskItems(json, masked);
    if (json[0] != '{') return json;
    JsonObject object = JsonObject.ofCanonical(json);
    var result = new JsonObject.Builder();
    for (int i = 0; i < object.size(); i++) {
      byte[] value = object.value(i);
      result.append(
          object.name(i),
          object.name(i).equals("variables")
              ? masked.mask(JsonObject.ofCanonical(value)).text()
              : maskNested(value, masked));
    }
    return result.build().text();
  }

  private static byte[] maskItems(byte[] array, MaskedVariables masked) {
    var result = new ByteArrayOutputStream();
    result.write('[');
    var reader = new JsonReader(array);
    reader.enter();
    while (reader.next()) {
      if (result.size() > 1) result.write(',');
      int from = reader.position();
      reader.skip();
      result.writeBytes(maskNested(Arrays.copyOfRange(array, from, reader.position()), masked));
    }
    result.write(']');
    return result.toByteArray();
  }
}
