package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNull;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.ReadRule;
import io.skep.port.in.ErasureReceipt.Reason;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The search with which one erasure ends. It looks for the values wherever the caller can read,
/// and puts each occurrence on the receipt. It blocks and never fails: the receipt names what could
/// not be searched.
final class FinalSearch {
  /// How many matches are examined in each place.
  private static final int MAX_MATCHES = 1_000;

  /// Each failure can take as long as a request's timeout, so the search ends after this many.
  private static final int MAX_FAILURES = 2;

  private final Queries queries;
  private final StateReads state;
  private final TenantScope scope;
  private final SearchedValues values;
  private final ReceiptWriter receipt;
  private final Set<Long> erasedInstances;
  private final Set<Long> erasedDecisions;
  private StateReads.Result inState = StateReads.Result.NONE;
  private int failures;

  FinalSearch(
      Queries queries,
      StateReads state,
      TenantScope scope,
      SearchedValues values,
      ErasureRecord erased,
      ReceiptWriter receipt) {
    this.queries = queries;
    this.state = state;
    this.scope = scope;
    this.values = values;
    this.receipt = receipt;
    erasedInstances = erased.instances().stream().map(Item::key).collect(Collectors.toSet());
    erasedDecisions = erased.decisions().stream().map(Item::key).collect(Collectors.toSet());
  }

  /// @param documentsInUse see [Selection#documentsInUse]
  void run(
      Selector selector, DocumentSearch documents, Set<String> documentsInUse, SlotWatch slots) {
    if (values.values().isEmpty()) {
      receipt.notSearched("all other data, because the request names no value to search for");
      return;
    }
    receipt.notSearched(
        "other spellings and encodings of the values, such as other capitalization, or File and Bytes variables that are compressed or not in UTF-8");
    attempt("buffered messages, stored responses and identity data", this::searchState);
    attempt("saved views", this::searchSavedViews);
    attempt("conditions of rollouts", this::searchRollouts);
    attempt("documents", () -> searchDocuments(selector, documents, documentsInUse));
    for (Entity entity : Entity.values()) {
      if (ValueFields.of(entity).all().isEmpty()) continue;
      if (!ReadRule.readsAll(scope.grants(), entity))
        receipt.notSearched(entity.path() + " that the caller cannot read");
      attempt(entity.path(), () -> search(entity));
    }
    attempt(
        "messages that were moving between partitions",
        () -> {
          if (slots.haveMoved())
            receipt.notSearched(
                "messages that were moving between partitions. Erase again after the cluster change");
        });
  }

  /// The failure's message stays out of the receipt, because it can quote the search.
  private void attempt(String place, Runnable search) {
    try {
      if (failures < MAX_FAILURES) {
        search.run();
        return;
      }
    } catch (RuntimeException _) {
      failures++;
    }
    receipt.notSearched(place + ", because a search failed. Erase again to repeat it");
  }

  private void searchState() {
    inState = state.find(values, scope);
    boolean readsMessages = ReadRule.readsAll(scope.grants(), Entity.MESSAGE);
    boolean readsRest = readsUnscopedData();
    if (!readsMessages)
      receipt.notSearched("buffered messages, because the caller cannot read all messages");
    if (!readsRest)
      receipt.notSearched(
          "identity data, and the stored responses that were not erased, because the caller cannot read the whole audit log of all tenants");
    // Each partition has a part of a batch operation.
    var batchKeys = new HashSet<Long>();
    for (StateSearch.Found found : inState.found()) {
      boolean isReadable =
          switch (found.part()) {
            case BUFFERED_MESSAGES -> readsMessages;
            // Another search has reported it if the caller cannot read them.
            case BATCH_OPERATIONS ->
                ReadRule.readsAll(scope.grants(), Entity.BATCH_OPERATION)
                    && batchKeys.add(found.key());
            case STORED_RESPONSES, IDENTITIES -> readsRest;
          };
      if (!isReadable) continue;
      String key = Long.toString(found.key());
      Reason reason = found.isWord() ? Reason.NOT_SELECTED : Reason.PART_OF_WORD;
      switch (found.part()) {
        case BUFFERED_MESSAGES ->
            receipt.add("buffered-messages", reason, key, found.expiresAtMs());
        case STORED_RESPONSES -> receipt.add("stored-responses", reason, "", found.expiresAtMs());
        case BATCH_OPERATIONS ->
            receipt.add(Entity.BATCH_OPERATION.path(), Reason.IN_OPERATION, key, 0);
        case IDENTITIES -> receipt.add("identity-data", Reason.MANAGED, "", 0);
      }
    }
  }

  /// Whether the caller may learn of data that has no tenant or process to narrow it by.
  private boolean readsUnscopedData() {
    return scope.tenantIds().isEmpty() && ReadRule.readsAll(scope.grants(), Entity.AUDIT_LOG);
  }

  private void searchSavedViews() {
    if (readsUnscopedData()) {
      for (long key : state.savedViews(values))
        receipt.add("saved-views", Reason.MANAGED, Long.toString(key), 0);
    } else {
      receipt.notSearched(
          "saved views, because the caller cannot read the whole audit log of all tenants");
    }
  }

  private void searchRollouts() {
    List<Rollout> rollouts = state.conditionalRollouts(scope);
    if (ReadRule.readsAll(scope.grants(), Entity.PROCESS_DEFINITION)) {
      for (Rollout rollout : rollouts)
        if (values.in(rollout.condition()) != Match.NONE)
          receipt.add("rollouts", Reason.MANAGED, Long.toString(rollout.candidateKey()), 0);
    } else if (!rollouts.isEmpty()) {
      receipt.notSearched("conditions of rollouts, because the caller cannot read all processes");
    }
  }

  private void searchDocuments(Selector selector, DocumentSearch search, Set<String> inUse) {
    List<Document> all = state.documents(scope);
    List<Document> found = all.stream().filter(each -> search.match(each) != Match.NONE).toList();
    Set<Long> running = selector.running(scope, found);
    for (Document document : found) {
      Reason reason;
      if (search.match(document) == Match.PART) reason = Reason.PART_OF_WORD;
      else if (running.contains(document.metadata().processInstanceKey())) reason = Reason.RUNNING;
      else reason = inUse.contains(document.id()) ? Reason.SHARED : Reason.NOT_SELECTED;
      receipt.add("documents", reason, document.id(), document.metadata().expiresAtMs());
    }
    search.notSearched(all).forEach(receipt::notSearched);
  }

  private void search(Entity entity) {
    ValueFields fields = ValueFields.of(entity);
    Condition containing = ValueFields.containing(fields.all(), values);
    Hits page =
        await(
            queries.search(
                ValueFields.scopeFor(entity, scope),
                new Search(entity, containing, List.of(), Page.first(MAX_MATCHES), true)));
    if (page.isCut() || page.total() > page.hits().size())
      receipt.notSearched(
          "%s beyond the first %,d that contain a value"
              .formatted(entity.path(), page.hits().size()));
    Map<Long, Hit> instances =
        fields.erasing().isEmpty() ? Map.of() : instancesOf(entity, page.hits());
    for (Hit hit : page.hits()) {
      if (fields.isChanceMatch(hit, values)) continue;
      if (fields.erasing().isEmpty()) {
        receipt.add(entity.path(), fields.reason(), keyOf(entity, hit), expiryOf(entity, hit));
        continue;
      }
      Long instanceKey = instanceKeyOf(entity, hit);
      Hit instance = instanceKey == null ? null : instances.get(instanceKey);
      // It belongs to another tenant.
      if (entity == Entity.EVENT_SUBSCRIPTION && instance == null) continue;
      receipt.add(
          entity.path(),
          reasonOf(entity, hit, instance),
          instanceKey == null ? keyOf(entity, hit) : instanceKey.toString(),
          instanceKey == null ? expiryOf(entity, hit) : expiryOfInstance(instance));
    }
  }

  private Map<Long, Hit> instancesOf(Entity entity, List<Hit> hits) {
    var keys = new HashSet<Long>();
    hits.stream()
        .map(hit -> instanceKeyOf(entity, hit))
        .filter(Objects::nonNull)
        .forEach(keys::add);
    var instances = new HashMap<Long, Hit>();
    if (keys.isEmpty()) return instances;
    Condition among = ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(keys);
    for (Hit instance :
        await(queries.all(scope.granting(Grants.ALL), Entity.PROCESS_INSTANCE, among, false)))
      instances.put(instance.id(), instance);
    return instances;
  }

  private static @Nullable Long instanceKeyOf(Entity entity, Hit hit) {
    Field field = entity.processInstanceField();
    return field == null ? null : (Long) hit.value(field);
  }

  private static String keyOf(Entity entity, Hit hit) {
    return requireNonNull(hit.value(entity.key())).toString();
  }

  private Reason reasonOf(Entity entity, Hit hit, @Nullable Hit instance) {
    if (erasedInstances.contains(instanceKeyOf(entity, hit))
        || (entity == Entity.DECISION_INSTANCE && erasedDecisions.contains(hit.id())))
      return Reason.DELETION_PENDING;
    ValueFields fields = ValueFields.of(entity);
    if (ValueFields.match(fields.erasing(), hit, values) != Match.WORD)
      return ValueFields.match(fields.reported(), hit, values) == Match.WORD
          ? fields.reason()
          : Reason.PART_OF_WORD;
    boolean isRunning = instance != null && ProcessInstanceFields.END_DATE.of(instance) == null;
    return isRunning ? Reason.RUNNING : Reason.NOT_SELECTED;
  }

  /// A called instance expires with its root, which may end much later.
  private long expiryOfInstance(@Nullable Hit instance) {
    if (instance == null || ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.of(instance) != null)
      return 0;
    return after(ProcessInstanceFields.END_DATE.of(instance), inState.keepMs());
  }

  private long expiryOf(Entity entity, Hit hit) {
    return switch (entity) {
      case AUDIT_LOG -> after(AuditLogFields.TIMESTAMP.of(hit), inState.keepAuditMs());
      case BATCH_OPERATION -> after(BatchOperationFields.END_DATE.of(hit), inState.keepMs());
      case DECISION_INSTANCE ->
          after(DecisionInstanceFields.EVALUATION_DATE.of(hit), inState.keepMs());
      case MESSAGE -> after(MessageFields.DEADLINE.of(hit), inState.keepMs());
      default -> 0;
    };
  }

  private static long after(@Nullable Long timeMs, long keepMs) {
    return timeMs == null || keepMs == 0 || keepMs >= Long.MAX_VALUE - timeMs ? 0 : timeMs + keepMs;
  }
}
