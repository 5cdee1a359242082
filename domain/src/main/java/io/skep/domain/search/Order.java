package io.skep.domain.search;

import io.skep.domain.view.field.Field;

/// A sort criterion of a search. A missing value sorts first, and `false` before `true`. Strings
/// are compared by code points, which is the order of their UTF-8 bytes.
///
/// @param field with [Use#SORT]
/// @param isDescending whether the whole order is reversed
public record Order(Field field, boolean isDescending) {}
