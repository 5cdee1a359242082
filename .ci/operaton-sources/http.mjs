/** Sends JSON or a form, and gives the answer's JSON, if any. Throws unless the status is 2xx. */
export async function json(method, url, body) {
  const plain = body === undefined || body instanceof FormData
  const answer = await fetch(url, {method, body: plain ? body : JSON.stringify(body), headers: plain ? {} : {'Content-Type': 'application/json'}})
  const text = await answer.text()
  if (!answer.ok) throw Object.assign(new Error(`${method} ${url}: ${answer.status} ${text}`), {status: answer.status})
  return text ? JSON.parse(text) : undefined
}
