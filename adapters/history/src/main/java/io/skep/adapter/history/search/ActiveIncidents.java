package io.skep.adapter.history.search;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.IncidentState;
import java.util.HashSet;
import java.util.Set;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/// Which process instances and element instances have an unresolved incident. A called instance is
/// part of its caller, so its incident also counts for all callers and their call activities. The
/// incidents of a family are read when it is first asked for. For one search.
final class ActiveIncidents {
  /// For a larger family, the incidents of all instances are read.
  private static final int LARGE_FAMILY = 500;

  private static final Table INCIDENTS = Table.of(Entity.INCIDENT);
  private static final int STATE = INCIDENTS.column(IncidentFields.STATE);
  private static final int ELEMENT = INCIDENTS.column(IncidentFields.ELEMENT_INSTANCE_KEY);
  private static final int PARENT =
      Layout.INSTANCES.column(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY);
  private static final int CALLER =
      Layout.INSTANCES.column(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY);

  /// The incident of an element whose only incidents are in a called instance.
  private static final long CALLED = Long.MAX_VALUE;

  private final OpenSearch search;
  private final LongHashSet instances = new LongHashSet();
  private final Long2LongHashMap incidentByElement = new Long2LongHashMap(0);
  private final LongHashSet readRoots = new LongHashSet();
  private boolean isComplete;

  ActiveIncidents(OpenSearch search) {
    this.search = search;
  }

  /// Whether a process instance or an element instance has an incident.
  boolean has(Item item, ItemContext context) {
    read(item, context);
    return item.table().equals(Layout.INSTANCES)
        ? instances.contains(item.id())
        : incidentByElement.containsKey(item.id());
  }

  /// The key of an element instance's oldest own incident, `null` if it has none.
  @Nullable Long keyOf(Item element, ItemContext context) {
    read(element, context);
    long key = incidentByElement.get(element.id());
    return key == 0 || key == CALLED ? null : key;
  }

  /// The keys of all process instances or element instances with an incident.
  Set<Long> all(Entity entity) {
    if (!isComplete)
      search.each(Entity.INCIDENT, IncidentFields.STATE.equalTo(IncidentState.ACTIVE), this::add);
    isComplete = true;
    return entity == Entity.PROCESS_INSTANCE ? instances : incidentByElement.keySet();
  }

  private void read(Item item, ItemContext context) {
    if (isComplete) return;
    Item instance =
        item.table().equals(Layout.INSTANCES) ? item : context.instance(item.instanceKey());
    long root =
        instance != null && instance.has(Layout.ROOT)
            ? instance.number(Layout.ROOT)
            : item.instanceKey();
    if (!readRoots.add(root)) return;
    var family = new HashSet<>(Set.of(item.instanceKey()));
    Items items = search.items();
    if (readRoots.size() > ItemContext.MOST_CACHED
        || !items.ofInstance(
            Entity.PROCESS_INSTANCE,
            root,
            member -> {
              family.add(member.id());
              return family.size() <= LARGE_FAMILY;
            })) {
      all(Entity.PROCESS_INSTANCE);
      return;
    }
    for (long key : family) {
      items.ofInstance(
          Entity.INCIDENT,
          key,
          incident -> {
            if (incident.has(STATE) && incident.number(STATE) == IncidentState.ACTIVE.number())
              add(incident);
            return true;
          });
    }
  }

  private void add(Item incident) {
    note(incident.number(ELEMENT), incident.id());
    for (long key = incident.instanceKey(); key != 0 && instances.add(key); ) {
      Item instance = search.items().find(Entity.PROCESS_INSTANCE, key);
      if (instance == null) return;
      note(instance.number(CALLER), CALLED);
      key = instance.number(PARENT);
    }
  }

  private void note(long element, long incident) {
    long known = incidentByElement.get(element);
    if (element != 0 && (known == 0 || incident < known)) incidentByElement.put(element, incident);
  }
}
