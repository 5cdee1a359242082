package io.skep.domain.search;

/// What a partition's history can be asked.
public sealed interface Query permits Search, Tally {
  Entity entity();
}
