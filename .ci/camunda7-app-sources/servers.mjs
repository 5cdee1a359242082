// Starts, stops and kills the broker and the copies of the application.
import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {openSync} from 'node:fs'
import {setTimeout as sleep} from 'node:timers/promises'

const running = new Set()
process.on('exit', () => running.forEach((child) => child.kill('SIGKILL')))
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

/** Resolves with the first result of `probe` that is truthy. */
export async function until(what, probe, seconds = 600, pauseMs = 300) {
  for (const deadline = Date.now() + seconds * 1000; Date.now() < deadline; await sleep(pauseMs)) {
    const result = await probe()
    if (result) return result
  }
  throw new Error(`Expected ${what} within ${seconds} s`)
}

export class Server {
  isReady = false
  #child

  /** `command` is called for each start. It returns the program with its arguments, and optionally more variables. */
  constructor(name, log, readyUrl, command) {
    Object.assign(this, {name, log, readyUrl, command})
  }

  /** Resolves when it serves. If it exits during its start, it is started again, as a supervisor would. */
  async start() {
    let attempts = 0
    await until(`${this.name} to start`, async () => {
      if (!running.has(this.#child)) {
        if (++attempts > 5) throw new Error(`Expected ${this.name} to start, but it keeps exiting. See ${this.log}`)
        if (attempts > 1) console.log(`    ${this.name} has exited during its start`)
        this.#spawn()
      }
      return fetch(this.readyUrl, {signal: AbortSignal.timeout(30_000)}).then((response) => response.ok, () => false)
    })
    this.isReady = true
  }

  #spawn() {
    const log = openSync(this.log, 'a')
    const {line: [program, ...options], env} = this.command()
    const child = this.#child = spawn(program, options, {stdio: ['ignore', log, log], env: {...process.env, ...env}})
    running.add(child)
    child.on('exit', () => {
      running.delete(child)
      if (this.isReady) throw new Error(`Expected ${this.name} to keep running, but it has exited. See ${this.log}`)
    })
  }

  async stop(signal) {
    this.isReady = false
    this.#child.kill(signal)
    await once(this.#child, 'exit')
  }
}
