package io.skep.domain.expression;

/// Where an element is in its file.
///
/// @param line where its tag begins, from 1
/// @param name as the diagram shows it; empty if it has none
public record SourcePosition(int line, String name) {}
