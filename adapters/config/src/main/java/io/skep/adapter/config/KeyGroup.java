package io.skep.adapter.config;

import java.util.List;

/// Keys that exist once for each entry of a list or a map, such as `users[0].username`.
///
/// @param name of the list or the map
/// @param fields named by what stands behind the entry; the first one is a list entry's id
/// @param description for the reference
public record KeyGroup(String name, boolean isList, List<Key<?>> fields, String description) {

  /// A field of one entry.
  ///
  /// @param entry as [Configuration#entries] has it
  public <T> Key<T> key(String entry, Key<T> field) {
    return field.named(nameOf(entry) + "." + field.name());
  }

  /// As messages name an entry.
  public String nameOf(String entry) {
    return isList ? "%s[%s]".formatted(name, entry) : name + "." + entry;
  }
}
