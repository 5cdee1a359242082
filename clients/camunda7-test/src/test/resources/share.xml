<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="shares" name="Shares" namespace="example">
  <decision id="share" name="Share">
    <decisionTable id="table">
      <input id="in"><inputExpression id="expression" typeRef="long"><text>total</text></inputExpression></input>
      <output id="out" name="share" typeRef="double"/>
      <rule id="rule"><inputEntry id="any"><text>-</text></inputEntry><outputEntry id="all"><text>1.0</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>
