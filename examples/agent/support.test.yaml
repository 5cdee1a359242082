# The steps take the place of the language model, so this scenario needs none.
name: The agent looks up an order and has it refunded
process: support
variables: {question: "Where is order 7?"}
steps:
  - complete: answer
    result:
      activate:
        - element: find_order
          variables: {toolCall: {orderId: "7"}}
  - complete: answer
    result:
      activate:
        - element: request_refund
          variables: {toolCall: {amount: 42}}
  - complete: request_refund
    input: {amount: 42}
  - complete: answer
    variables: {agent: {responseText: Your order was refunded.}}
    result: {done: true}
expect:
  state: completed
  path: [asked, answer, find_order, request_refund, answered]
  variables: {reply: Your order was refunded.}
