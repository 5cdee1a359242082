# To run these scenarios, run `skep test` in this directory.
process: expense
variables: {employee: Ada}
workers:
  pay-out: complete

scenarios:
  - name: A small expense is paid without approval
    variables: {amount: 100}
    expect:
      state: completed
      path: [submitted, is-large, pay-out, paid]

  - name: A large expense is paid after approval
    variables: {amount: 250}
    steps:
      - complete: approve
        variables: {approved: true}
    expect:
      path: [..., approve, is-approved, pay-out, paid]

  - name: A rejected expense is not paid
    variables: {amount: 900}
    steps:
      - complete: approve
        variables: {approved: false}
    expect:
      visited: rejected
      notVisited: pay-out

  - name: A missing amount can be repaired
    steps:
      - expect: {incidents: is-large}
      - set: {amount: 40}
      - retry: is-large
    expect:
      state: completed
