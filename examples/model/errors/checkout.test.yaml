# Run these scenarios with: skep test examples/model/errors
process: checkout
workers:
  reserve-stock: {variables: {reservationId: R-1}}

scenarios:
  - name: A declined card releases the stock
    steps:
      - throw: charge-card
        error: CARD_DECLINED
        variables: {reason: No funds}
      - complete: release-stock
        input: {reservationId: R-1}
    expect:
      state: completed
      path: [..., charge-card, card-declined, undo, stock-reserved, release-stock, declined]
      variables: {declineReason: No funds, reason: null}

  - name: A failure is retried and does not reach the error event
    steps:
      - fail: charge-card
        message: The bank does not respond
      - complete: charge-card
    expect:
      path: [order-placed, reserve-stock, charge-card, confirmed]

  - name: The last failure raises an incident
    workers:
      charge-card: {fail: The bank does not respond}
    expect:
      incidents:
        - {element: charge-card, type: JOB_NO_RETRIES}
      notVisited: release-stock

  - name: An unknown error code raises an incident
    workers:
      charge-card: {error: CARD_STOLEN}
    expect:
      incidents:
        - {element: charge-card, type: UNHANDLED_ERROR_EVENT}
