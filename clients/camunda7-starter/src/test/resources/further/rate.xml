<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rates" name="Rates" namespace="travel">
  <decision id="rate" name="Rate">
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="in" label="Nights"><inputExpression id="expression" typeRef="long"><text>nights</text></inputExpression></input>
      <output id="amount" label="Amount" name="amount" typeRef="double"/>
      <output id="stars" name="stars" typeRef="integer"/>
      <rule id="long">
        <inputEntry id="i1"><text>&gt; 5</text></inputEntry>
        <outputEntry id="o1"><text>80</text></outputEntry><outputEntry id="o2"><text></text></outputEntry>
      </rule>
      <rule id="short">
        <inputEntry id="i2"><text>&gt; 0</text></inputEntry>
        <outputEntry id="o3"><text>nights * 50</text></outputEntry><outputEntry id="o4"><text>3</text></outputEntry>
      </rule>
    </decisionTable>
  </decision>
</definitions>
