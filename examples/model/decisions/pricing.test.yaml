# Run these scenarios with: skep test examples/model/decisions
process: pricing

scenarios:
  - name: A gold customer gets 15 percent from 100
    variables: {tier: gold, amount: 200}
    expect:
      variables: {discount: 15, price: 170}

  - name: An amount of exactly 100 has the higher discount
    variables: {tier: standard, amount: 100}
    expect:
      variables: {discount: 5, price: 95}

  - name: An unknown tier gives null and no incident
    variables: {tier: silver, amount: 200}
    expect:
      state: completed
      variables: {discount: null, price: null}

  - name: A mock replaces the table
    variables: {amount: 200}
    mocks:
      decisions:
        discount: {result: 50}
    expect:
      variables: {price: 100}
