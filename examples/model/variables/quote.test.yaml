# Run these scenarios with: skep test examples/model/variables
process: quote
variables:
  order: {country: CH, items: [{price: 20}, {price: 40}]}

scenarios:
  - name: Only the mapped results leave the task
    steps:
      - complete: ask-carrier
        input: {country: CH, subtotal: 60}
        variables: {price: 5, carrier: Post}
    expect:
      path: [requested, add-up, ask-carrier, is-large, small-order]
      variables:
        order: {country: CH, items: [{price: 20}, {price: 40}], shipping: 5}
        subtotal: 60
        total: 65
        country: null
        price: null
        carrier: null

  - name: A misspelled result raises an incident at the gateway
    steps:
      - complete: ask-carrier
        variables: {prize: 50}
      - expect: {incidents: is-large, variables: {total: null}}
      - set: {total: 110}
      - retry: is-large
    expect:
      visited: large-order
