package io.skep.adapter.bpmn.feel.syntax;

import fastparse.ParserInput;
import fastparse.ParserInputSource;
import scala.Function1;

/// A [CountedText] for the parser.
final class CountedInput extends ParserInput implements ParserInputSource {
  private final String text;
  private final CountedText counted;

  CountedInput(String text, int looks) {
    this.text = text;
    this.counted = new CountedText(text, looks);
  }

  @Override
  public char apply(int index) {
    return counted.charAt(index);
  }

  @Override
  public boolean isReachable(int index) {
    return index < text.length();
  }

  @Override
  public String slice(int from, int until) {
    return text.substring(Math.min(from, text.length()), Math.min(until, text.length()));
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public int innerLength() {
    return text.length();
  }

  @Override
  public void dropBuffer(int index) {}

  @Override
  public void checkTraceable() {}

  @Override
  public String prettyIndex(int index) {
    int line = 1;
    int lineStart = 0;
    for (int i = 0; i < index; i++) {
      if (text.charAt(i) == '\n') {
        line++;
        lineStart = i + 1;
      }
    }
    return line + ":" + (index - lineStart + 1);
  }

  @Override
  public <T> T parseThrough(Function1<ParserInput, T> parser) {
    return parser.apply(this);
  }
}
