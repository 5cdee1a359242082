# Run these scenarios with: skep test examples/model/timers
process: invoice
time: 2026-01-05T09:00:00Z
variables: {orderId: A-17, dueAt: "2026-01-15T09:00:00Z"}
workers:
  send-reminder: complete

scenarios:
  - name: An unpaid invoice gets two reminders and is then overdue
    steps:
      - wait: 10d
    expect:
      state: completed
      path: [invoice-sent, wait-for-payment,
             every-3-days, send-reminder, reminded,
             every-3-days, send-reminder, reminded,
             due-date, overdue]

  - name: A payment cancels both timers
    steps:
      - wait: 2d
      - publish: invoice-paid
      - wait: 13d
      - expect: {waitsAt: return-period}
      - wait: 1d
    expect:
      path: [invoice-sent, wait-for-payment, return-period, closed]

  - name: A date in the past fires at once
    variables: {dueAt: "2026-01-01T00:00:00Z"}
    expect:
      path: [invoice-sent, wait-for-payment, due-date, overdue]

  - name: Changing the variable does not move the timer
    steps:
      - set: {dueAt: "2026-06-01T00:00:00Z"}
      - wait: 10d
    expect:
      visited: overdue
