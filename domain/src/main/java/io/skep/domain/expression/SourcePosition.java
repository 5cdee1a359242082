package io.skep.domain.expression;

/// The position of an element in its model file.
///
/// @param line the line on which its tag begins, from 1
/// @param name its name in the diagram; empty if it has none
public record SourcePosition(int line, String name) {}
