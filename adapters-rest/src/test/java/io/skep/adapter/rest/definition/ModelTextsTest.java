package io.skep.adapter.rest.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModelTextsTest {
  private static final String MODEL =
      """
      \uFEFF<?xml version="1.0" encoding="ISO-8859-1"?>
      <b:definitions xmlns:b="bpmn" xmlns:z="zeebe"><b:process id="order">
        <b:documentation>Of the process</b:documentation>
        <b:extensionElements>
          <z:userTaskForm id="one">{"a": "1 &lt; 2"}</z:userTaskForm>
          <z:userTaskForm id="two"><![CDATA[{"b": "<i>"}]]></z:userTaskForm>
        </b:extensionElements>
        <b:userTask id="check">
          <b:documentation id="first"> Prüfen: a &lt; b <em>now</em>. </b:documentation>
          <b:documentation/>
          <b:documentation>Then sign.</b:documentation>
          <b:multiInstanceLoopCharacteristics>
            <b:documentation>Of the loop</b:documentation>
          </b:multiInstanceLoopCharacteristics>
        </b:userTask>
        <b:userTask id="silent"/>
      </b:process></b:definitions>
      """;

  private final ModelTexts texts = new ModelTexts();

  @Test
  void shouldGiveTheDocumentationOfAnElementAndNoOther() {
    assertEquals(
        Optional.of("Prüfen: a < b now.\n\nThen sign."), texts.documentation(MODEL, "check"));
    assertEquals(Optional.empty(), texts.documentation(MODEL, "silent"));
    assertEquals(Optional.empty(), texts.documentation(MODEL, "unknown"));
  }

  @Test
  void shouldGiveAnEmbeddedFormByItsId() {
    assertEquals(Optional.of("{\"a\": \"1 < 2\"}"), texts.embeddedForm(MODEL, "one"));
    assertEquals(Optional.of("{\"b\": \"<i>\"}"), texts.embeddedForm(MODEL, "two"));
    assertEquals(Optional.empty(), texts.embeddedForm(MODEL, "three"));
  }
}
