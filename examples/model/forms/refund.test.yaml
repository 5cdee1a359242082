# Run these scenarios with: skep test examples/model/forms
process: refund
variables: {orderId: A-17, amount: 80}
formFields: [orderId, amount]

scenarios:
  - name: The reviewer lowers the amount
    steps:
      - complete: review-refund
        variables: {decision: approve, amount: 30}
        formFields: [decision, amount]
      - complete: pay-refund
        input: {amount: 30}
    expect:
      state: completed

  - name: A rejected refund is not paid
    steps:
      - complete: review-refund
        variables: {decision: reject, reason: The item was used}
        formFields: [decision, reason]
    expect:
      path: [requested, review-refund, is-approved, rejected]

  - name: The engine does not apply the limits of the form
    steps:
      - complete: review-refund
        variables: {decision: approve, amount: 9999}
    expect:
      waitsAt: pay-refund
      variables: {amount: 9999}
