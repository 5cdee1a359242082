package io.skep.adapter.bpmn.feel.comparison;

import java.util.List;

/// A generated expression.
///
/// @param form the template that it was made from, such as `#number + #number`
/// @param operands what stands for the placeholders of the template; each can be evaluated alone
record Term(String form, String text, List<Term> operands) {}
