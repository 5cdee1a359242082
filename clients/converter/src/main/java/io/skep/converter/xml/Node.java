package io.skep.converter.xml;

import org.jspecify.annotations.Nullable;

/// A part of a document.
abstract sealed class Node permits Element, Node.Text, Node.Markup {
  /// The white space before it in the file; null for a new node, which the writer indents.
  @Nullable String space;

  static final class Text extends Node {
    final String value;
    final boolean isCdata;

    Text(String value, boolean isCdata) {
      this.value = value;
      this.isCdata = isCdata;
      space = "";
    }
  }

  /// A comment or a processing instruction, as it is written.
  static final class Markup extends Node {
    final String source;

    Markup(String source) {
      this.source = source;
    }
  }
}
