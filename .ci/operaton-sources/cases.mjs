// The states in which instances are moved. Each case has its `files`, and perhaps `later` ones in a second deployment. The process
// with the name of the case is started, and `prepare` brings the instance into the state. `events` happen after the move, each when
// no task is left but those in `holds`, which wait until all timers have had their time. `becomes` has variables that change
// their form, and `differs` names one that is not compared.
import {
  COMPENSATE, after, association, call, condition, decision, edge, end, eventBased, eventSub, every, exclusive, extensions, fire, flow,
  flows, forEach, inclusive, mappings, message, model, parallel, receive, rule, signal, start, sub, task, times, undoneBy, user, wait,
} from './bpmn.mjs'

const BEFORE = 'c:asyncBefore="true"'
const AFTER = 'c:asyncAfter="true"'
const ALL = extensions('<c:in variables="all"/><c:in businessKey="#{execution.processBusinessKey}"/><c:out variables="all"/>')

const line = (id, path, ...elements) => model(id, start('start'), end('end'), flows(`start ${path} end`), ...elements)
const inner = (id, path, ...elements) =>
  [start(`${id}-start`), end(`${id}-end`), flows(`${id}-start ${path} ${id}-end`), ...elements].join('\n')
const java = (objectTypeName, value) =>
  ({type: 'Object', value, valueInfo: {objectTypeName, serializationDataFormat: 'application/x-java-serialized-object'}})
// An ArrayList of "a", "b" and "c".
const ITEMS = java('java.util.ArrayList',
  'rO0ABXNyABNqYXZhLnV0aWwuQXJyYXlMaXN0eIHSHZnHYZ0DAAFJAARzaXpleHAAAAADdwQAAAADdAABYXQAAWJ0AAFjeA==')
const finish = (...steps) => async (instance) => {
  for (const step of steps) await instance.finish(...step.split(':'))
}
const send = (name) => (instance) => instance.send(name)
const joined = (id, gateway, attributes, ...more) => model(id, start('start'), gateway('fork'), task('a'), task('b'), task('c'),
  gateway('join', attributes), task('last'), end('end'), flows('start fork', 'a join', 'b join', 'c join', 'join last end'), ...more)
const trip = (id) => line(id, 'flight stay decide undo last', task('flight'), undoneBy('flight', 'unfly'),
  sub('stay', '', inner('stay', 'hotel', task('hotel'), undoneBy('hotel', 'unbook'), association('hotel', 'unbook'))),
  task('decide'), fire('undo', COMPENSATE), task('last'), association('flight', 'unfly'))

export const CASES = {
  types: {
    files: [line('types', 'a', task('a'))],
    variables: {
      text: 'Grüße "x"', yes: true, none: {type: 'Null', value: null}, small: {type: 'Short', value: 7},
      large: {type: 'Long', value: 4102444800000}, fraction: {type: 'Double', value: 0.25},
      date: {type: 'Date', value: '2027-01-31T10:00:00.250+0100'},
      json: {type: 'Json', value: '{"lines":[1,{"b":null}]}'},
      xml: {type: 'Xml', value: '<order id="1"/>'},
      object: {type: 'Object', value: '{"name":"Ada"}', valueInfo: {objectTypeName: 'com.example.Customer', serializationDataFormat: 'application/json'}},
      items: ITEMS,
      bytes: {type: 'Bytes', value: btoa('\x00\x01\xff')},
      file: {type: 'File', value: btoa('Dear Ada'), valueInfo: {filename: 'letter.txt', mimeType: 'text/plain', encoding: 'UTF-8'}},
    },
    becomes: {
      date: '2027-01-31T09:00:00.250Z', json: {lines: [1, {b: null}]}, object: {name: 'Ada'},
      bytes: {document: 'bytes', type: 'application/octet-stream', base64: btoa('\x00\x01\xff')},
      file: {document: 'letter.txt', type: 'text/plain; charset=UTF-8', base64: btoa('Dear Ada')},
    },
  },
  scopes: {
    files: [line('scopes', 'outer last', task('last'), sub('outer', '', extensions(mappings({level: '${base + 1}'}, {reached: '${level}'})),
      inner('outer', 'a b', task('a', '', extensions(mappings({own: '${level * 10}'}, {kept: '${own}'}))), task('b'))))],
    variables: {base: 1},
    // Input mappings that ran again would show.
    prepare: (instance) => instance.set({base: 100}),
  },
  parallelLoop: {
    files: [line('parallelLoop', 'each last', task('each', '', forEach('items', false)), task('last'))],
    variables: {items: ITEMS},
    prepare: finish('each:b'),
  },
  sequentialLoop: {
    files: [line('sequentialLoop', 'each last', sub('each', '', forEach('items', true), inner('each', 'a b', task('a'), user('b'))), task('last'))],
    variables: {items: ITEMS},
    prepare: finish('a', 'b', 'a'),
  },
  countedLoop: {
    files: [line('countedLoop', 'each', user('each', '', times('${count}', true)))],
    variables: {count: 3},
    prepare: finish('each'),
  },
  asyncInLoop: {
    files: [line('asyncInLoop', 'each', task('each', '', forEach('items', false, `${BEFORE} ${AFTER}`)))],
    variables: {items: ITEMS},
    async prepare(instance) {
      for (const job of await instance.all('/job')) {
        const item = await instance.engine.get(`/process-instance/${job.executionId}/variables/item`)
        if (item.value !== 'a') await instance.engine.post(`/job/${job.id}/execute`)
      }
      await instance.finish('each', 'c')
    },
  },
  parallelJoin: {
    files: [joined('parallelJoin', parallel, '', flows('fork a', 'fork b', 'fork c'))],
    prepare: finish('a', 'c'),
  },
  inclusiveJoin: {
    files: [joined('inclusiveJoin', inclusive, '', flow('fork', 'a', '${n > 0}'), flow('fork', 'b', '${n > 1}'), flow('fork', 'c', '${n > 2}'))],
    variables: {n: 2},
    prepare: finish('b'),
  },
  asyncJoin: {
    files: [joined('asyncJoin', parallel, BEFORE, flows('fork a', 'fork b', 'fork c'))],
    async prepare(instance) {
      await instance.finish('a')
      await instance.settle()
      await instance.finish('b')
    },
  },
  asyncBefore: {
    files: [line('asyncBefore', 'a', task('a', BEFORE, extensions(mappings({own: '${n + 1}'}, {kept: '${own}'}))))],
    variables: {n: 1},
  },
  asyncAfter: {
    files: [line('asyncAfter', 'a b', task('a', AFTER, extensions(mappings({}, {n: '${n + 1}'}))), task('b'))],
    variables: {n: 1},
    prepare: finish('a'),
  },
  ...Object.fromEntries([['beforeGateway', BEFORE], ['afterGateway', AFTER]].map(([id, when]) => [id, {
    files: [model(id, start('start'), exclusive('which', `${when} default="which-b"`), task('a'), task('b'), end('end'),
      flows('start which b end', 'a end'), flow('which', 'a', '${n > 0}'))],
    variables: {n: 1},
  }])),
  incidents: {
    files: [model('incidents', start('start'), parallel('fork'), task('a'), task('b'), task('held'),
      task('c', BEFORE, extensions(mappings({own: '${missing}'}))), end('end'), flows('start fork a end', 'fork b end', 'fork c end', 'fork held end'))],
    async prepare(instance) {
      await instance.fail(await instance.at('a'), {retries: 0, errorMessage: 'The bank is closed'})
      await instance.fail(await instance.at('b'), {retries: 2, retryTimeout: 0, errorMessage: 'Try again'})
      await instance.lock(await instance.at('held'))
      const [job] = await instance.all('/job')
      for (let retries = 3; retries > 0; retries--) await instance.engine.post(`/job/${job.id}/execute`).catch(() => {})
      await instance.set({missing: 5})
    },
  },
  people: {
    files: [line('people', 'approve', user('approve', 'c:assignee="ada" c:candidateGroups="sales" c:priority="20"'))],
    async prepare(instance) {
      const {handle: task} = await instance.at('approve')
      await instance.engine.put(`/task/${task.id}`, {...task, assignee: 'bob', priority: 80,
        due: '2040-01-31T10:00:00.000+0100', followUp: '2040-01-30T09:00:00.000+0000'})
      await instance.engine.post(`/task/${task.id}/identity-links`, {groupId: 'board', type: 'candidate'})
      await instance.engine.post(`/task/${task.id}/identity-links`, {userId: 'cy', type: 'candidate'})
      await instance.engine.put(`/task/${task.id}/localVariables/draft`, {value: 'so far'})
    },
  },
  timer: {files: [line('timer', 'pause a', wait('pause', after('PT5H')), task('a'))]},
  movedTimer: {
    files: [line('movedTimer', 'slow', task('slow'), edge('late', 'slow', after('P30D')), task('a'), flows('late a end'))],
    holds: ['slow'],
    async prepare(instance, nowMs) {
      const [job] = await instance.all('/job')
      await instance.engine.put(`/job/${job.id}/duedate`, {duedate: new Date(nowMs + 4.25 * 3600_000).toISOString().replace('Z', '+0000')})
    },
  },
  // Two and a half hours pass before the move: the first has two repetitions left, the second none.
  cycles: {
    files: [line('cycles', 'slow', user('slow'), edge('hourly', 'slow', every('R4/PT1H'), false), task('remind'),
      edge('once', 'slow', after('PT30M'), false), task('warn'), flows('hourly remind end', 'once warn end'))],
    holds: ['slow'],
  },
  messages: {
    files: [line('messages', 'paid shipped', wait('paid', message('payment')), receive('shipped', 'shipment'))],
    events: [send('payment'), send('shipment')],
  },
  signals: {files: [line('signals', 'opened a', wait('opened', signal('opening')), task('a'))], events: [(instance) => instance.signal('opening')]},
  conditions: {
    files: [line('conditions', 'enough a', wait('enough', condition('${n > 5}')), task('a'))],
    variables: {n: 1},
    events: [(instance) => instance.set({n: 6})],
  },
  race: {
    files: [model('race', start('start'), eventBased('first'), wait('answered', message('answer')), wait('late', after('P9D')),
      task('a'), task('b'), end('end'), flows('start first answered a end', 'first late b end'))],
    events: [send('answer')],
  },
  interrupted: {
    files: [line('interrupted', 'a', task('a'), eventSub('stopping', start('stopped', '', message('stop')), task('tidy'), end('tidied'), flows('stopped tidy tidied')),
      eventSub('expiring', start('expired', '', after('PT3H')), end('gone'), flows('expired gone')))],
    prepare: send('stop'),
    holds: ['tidy'],
  },
  asides: {
    files: [line('asides', 'slow', task('slow'), eventSub('asking', start('asked', 'isInterrupting="false"', message('question')),
      task('reply'), end('replied'), flows('asked reply replied')))],
    async prepare(instance) {
      await instance.send('question')
      await instance.send('question')
    },
    holds: ['slow'],
    events: [send('question')],
  },
  compensable: {files: [trip('compensable')], prepare: finish('flight', 'hotel')},
  compensating: {files: [trip('compensating')], prepare: finish('flight', 'hotel', 'decide')},
  calls: {
    files: [model('calls', start('start'), parallel('fork'), call('left', 'middle', ALL), call('right', 'middle', extensions('<c:in source="n" target="m"/>')),
      parallel('join'), task('last'), end('end'), flows('start fork left join last end', 'fork right join')),
    line('middle', 'down', call('down', 'leaf', ALL)), line('leaf', 'a b', task('a'), user('b'))],
    variables: {n: 1},
  },
  callsInLoop: {
    files: [line('callsInLoop', 'each', call('each', 'part', extensions('<c:in source="item" target="item"/>') + forEach('items', false))),
      line('part', 'a', task('a'))],
    variables: {items: ITEMS},
    prepare: finish('a:a'),
  },
  suspended: {files: [line('suspended', 'a', task('a'))], prepare: (instance) => instance.suspend()},
  suspendedCall: {
    files: [line('suspendedCall', 'down', call('down', 'resting')), line('resting', 'a', task('a'))],
    prepare: async (instance) => instance.suspend((await instance.ids())[1]),
  },
  failedCall: {
    files: [line('failedCall', 'down', call('down', 'failing')), line('failing', 'a', task('a'))],
    prepare: async (instance) => instance.fail(await instance.at('a'), {retries: 0, errorMessage: 'No stock'}),
  },
  versions: {
    files: [line('versions', 'a judge old', task('a'), task('old'),
      rule('judge', 'c:decisionRef="grade" c:resultVariable="grade" c:mapDecisionResult="singleEntry"'))],
    later: [line('versions', 'a new', task('a'), task('new')), decision('grade', 'good')],
    variables: {n: 1},
  },
  scopesInLoop: {
    files: [line('scopesInLoop', 'each last', task('last'), sub('each', '', forEach('items', false),
      inner('each', 'fork a join', parallel('fork'), task('a'), user('b'), parallel('join'), flows('fork b join'))))],
    variables: {items: ITEMS},
    prepare: finish('a:a', 'b:b', 'a:c', 'b:c'),
  },
  compensableLoop: {
    files: [line('compensableLoop', 'each decide undo last', task('each', '', times('2', true)), undoneBy('each', 'revoke'),
      task('decide'), fire('undo', COMPENSATE), task('last'), association('each', 'revoke'))],
    prepare: finish('each', 'each'),
    // There the handlers of both items see the counter of the last.
    differs: 'loopCounter',
  },
  compensableRunningLoop: {
    files: [line('compensableRunningLoop', 'each decide undo last', task('each', '', times('3', true)), undoneBy('each', 'revoke'),
      task('decide'), fire('undo', COMPENSATE), task('last'), association('each', 'revoke'))],
    prepare: finish('each'),
    differs: 'loopCounter',
  },
  afterChoice: {
    files: [model('afterChoice', start('start'), inclusive('fork', AFTER), task('a'), task('b'), task('c'), end('end'),
      flows('start fork', 'a end', 'b end', 'c end'), flow('fork', 'a', '${n > 0}'), flow('fork', 'b', '${n > 1}'), flow('fork', 'c', '${n > 2}'))],
    variables: {n: 2},
  },
  afterConditions: {
    files: [model('afterConditions', start('start'), task('first', AFTER), task('a'), task('b'), end('end'),
      flows('start first', 'a end', 'b end'), flow('first', 'a', '${n > 0}'), flow('first', 'b', '${n > 1}'))],
    variables: {n: 1},
    prepare: finish('first'),
  },
  timedLoop: {
    files: [line('timedLoop', 'each', user('each', '', forEach('items', false)), edge('late', 'each', after('PT4H')), task('a'), flows('late a end'))],
    variables: {items: ITEMS},
    prepare: finish('each:a'),
    holds: ['each'],
  },
  overdue: {files: [line('overdue', 'pause a', wait('pause', after('PT1H')), task('a'))]},
  shrunkLoop: {
    files: [line('shrunkLoop', 'each last', task('each', '', times('${count}', false)), task('last'))],
    variables: {count: 3},
    prepare: (instance) => instance.set({count: 1}),
  },
  beforeLoop: {files: [line('beforeLoop', 'each', task('each', BEFORE, forEach('items', true)))], variables: {items: ITEMS}},
  afterLoop: {
    files: [line('afterLoop', 'each last', task('each', AFTER, times('1', false)), task('last'))],
    prepare: finish('each'),
  },
  afterFork: {
    files: [model('afterFork', start('start'), parallel('fork', AFTER), task('a'), task('b'), task('c'), end('end'),
      flows('start fork a end', 'fork b end', 'fork c end'))],
    prepare: async (instance) => instance.engine.post(`/job/${(await instance.all('/job'))[0].id}/execute`),
  },
  ...Object.fromEntries([['before', BEFORE], ['after', AFTER]].flatMap(([word, when]) => [
    [`${word}Start`, {files: [model(`${word}Start`, start('start', when), task('a'), end('end'), flows('start a end'))]}],
    [`${word}End`, {files: [line(`${word}End`, 'part last', task('last'), sub('part', '', start('in'), end('out', when), flows('in out')))]}],
    [`${word}Boundary`, {
      files: [line(`${word}Boundary`, 'slow', task('slow'), edge('stopped', 'slow', message('stop'), true, when), task('a'), flows('stopped a end'))],
      prepare: send('stop'),
    }],
    [`${word}EventStart`, {
      files: [line(`${word}EventStart`, 'slow', task('slow'),
        eventSub('stopping', start('stopped', when, message('stop')), task('tidy'), end('tidied'), flows('stopped tidy tidied')))],
      prepare: send('stop'),
    }],
  ])),
}
