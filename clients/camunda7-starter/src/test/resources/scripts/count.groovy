execution.setVariable("fromFile", S("{\"a\": 5}").prop("a").numberValue() + order.items.size())
