// Arguments: the address of the engine, that of Skep, a directory for files, and the cases if not all.
import assert from 'node:assert/strict'
import {execFile} from 'node:child_process'
import {readFileSync, writeFileSync} from 'node:fs'
import {setTimeout as pause} from 'node:timers/promises'
import {promisify} from 'node:util'
import {gzipSync} from 'node:zlib'
import {CASES} from './cases.mjs'
import {Operaton} from './operaton.mjs'
import {Skep} from './skep.mjs'
import {watch} from './watch.mjs'

const [sourceAddress, skepAddress, directory, ...named] = process.argv.slice(2)
const source = new Operaton(sourceAddress)
const skep = new Skep(skepAddress)
const cases = Object.entries(CASES).filter(([name]) => !named.length || named.includes(name))
assert.ok(cases.length >= named.length, `Expected some of ${Object.keys(CASES)}`)
const beganAt = Math.floor(Date.now() / 1000) * 1000
const hour = (hours) => beganAt + hours * 3600_000 + 500
const MOVED_AT = hour(2.5)
const PATIENCE_MS = 15_000

/** One instance of each case, as it is at the time of the move. */
async function prepared() {
  await source.pin(beganAt)
  const all = await Promise.all(cases.map(async ([name, {variables, prepare}]) => {
    const instance = await source.start(name, name, variables)
    await prepare?.(instance, beganAt)
    return instance
  }))
  for (const hours of [0.5, 1, 2]) {
    await source.pin(hour(hours))
    await all.find((each) => each.businessKey === 'cycles')?.settle()
  }
  await source.pin(MOVED_AT)
  return all
}

async function runImport(address, ...options) {
  const all = ['instance', 'import', '--from', process.env.ENGINE, address, `--address=${skepAddress}`, ...options]
  return promisify(execFile)(process.env.SKEP, all, {cwd: directory}).catch((error) => {
    console.log(error.stdout, error.stderr)
    process.exitCode = 1
  })
}

const byText = (text) => (a, b) => text(a).localeCompare(text(b))
const nameOf = (work) => `${work.element} ${work.sees.loopCounter}`
const without = (name, all) => Object.fromEntries(Object.entries(all).filter(([each]) => each !== name))
const comparable = ({work, timers, incidents, ...rest}, {becomes, differs}) => !work ? rest : {
  ...rest, timers: timers.sort(), incidents: incidents.sort(),
  work: work.sort(byText(nameOf)).map(({handle, sees, ...told}) => ({...told, sees: without(differs, {...sees, ...becomes})})),
}

/** An instance that was moved, and its twin at the source. */
class Pair {
  steps = 0

  constructor(name, setting, moved, twin) {
    Object.assign(this, {name, setting, moved, twin, events: [...setting.events ?? []]})
  }

  /** Waits until the moved one is as the twin is. */
  async compare() {
    await this.twin.settle()
    const there = await this.twin.state()
    for (const deadline = Date.now() + PATIENCE_MS; ; await pause(30)) {
      try {
        const here = await this.moved.state()
        assert.deepEqual(comparable(here, {differs: this.setting.differs}), comparable(there, this.setting))
        this.steps++
        return this.states = [here, there]
      } catch (error) {
        if (Date.now() > deadline) throw error
      }
    }
  }

  async both(act) {
    await Promise.all([act(this.moved, 0), act(this.twin, 1)])
    await this.compare()
  }

  /** Does one task after the other, and has the events happen. */
  async play(holds = []) {
    while (!this.states[1].ended) {
      const next = this.states[1].work.findIndex((work) => !holds.includes(work.element))
      if (next >= 0) await this.both((instance, side) => instance.complete(this.states[side].work[next]))
      else if (this.events.length) await this.both(this.events.shift())
      else return
    }
  }
}

for (const files of ['files', 'later']) await Promise.all(cases.map(([, each]) => each[files] && source.deploy(each[files])))
const originals = await prepared()
await skep.pin(MOVED_AT)

const watched = await watch(sourceAddress)
await runImport(watched.address, '--dry-run', '--delete-source')
assert.deepEqual(watched.changes, [], 'Expected a dry run to leave the source alone')
if (process.env.RECORD) writeFileSync(process.env.RECORD, gzipSync(JSON.stringify(watched.answers), {level: 9}))

await runImport(sourceAddress, '--delete-source', '--table=keys.csv', '--journal=journal')
const keys = new Map(readFileSync(`${directory}/keys.csv`, 'utf8').split('\n').map((row) => row.split(','))
  .filter(([type]) => type === 'PROCESS_INSTANCE').map(([, id, key]) => [id, key]))
// The twins get the same business keys.
const left = await source.get('/process-instance?rootProcessInstances=true')
for (const {id} of left) await source.delete(id)

const twins = await prepared()
const pairs = cases.map(([name, setting], i) => new Pair(name, setting, skep.instance(keys.get(originals[i].id), name), twins[i]))
const each = (act) => Promise.all(pairs.filter((pair) => !pair.failure && !pair.states?.[1].ended)
  .map((pair) => act(pair).catch((error) => pair.failure = error)))

await each(async (pair) => {
  assert.ok(!left.some(({businessKey}) => businessKey === pair.name), 'Expected it to be moved, but it is still at the source')
  const [, there] = await pair.compare()
  if (there.suspended) await pair.both((instance) => instance.resume())
  if (there.incidents?.length) await pair.both((instance) => instance.mend())
  await pair.play(pair.setting.holds)
})
for (const hours of [3, 4, 4.25, 5, 6]) {
  await Promise.all([source.pin(hour(hours)), skep.pin(hour(hours))])
  await each((pair) => pair.compare().then(() => pair.play(pair.setting.holds)))
}
await each((pair) => pair.play())

for (const pair of pairs) {
  if (!pair.failure && pair.states[1].ended) continue
  console.log(`${pair.name}, after ${pair.steps} equal states: ${pair.failure?.message ?? 'it has not ended'}`)
  process.exitCode = 1
}
const good = pairs.filter((pair) => !pair.failure && pair.states[1].ended)
console.log(`${good.length} of ${pairs.length} instances have ended as their twins, through ${good.reduce((sum, pair) => sum + pair.steps, 0)} equal states`)
