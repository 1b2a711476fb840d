import { UNCONFIRMED } from '../refusal'
import type { Reply } from './command'
import { sentOnce } from './confirm'
import { deliver } from './deliver'
import { makes } from './ownIds.json'
import { idOfPress, presses } from './press'

/** From `scripts/commandIds.mjs`. */
declare const __ID_PATHS__: Record<string, string>

/** These make a thing under an `id` that begins with its kind's letter. */
export type MakingRoute = keyof typeof makes

/** Previews, secret ballots, and what its page saves in the background with retries of its own. */
const SENT_PLAINLY = /\/(preview|draft|vote|form|record|exam\/answer)$/
/** The page chooses the `id` or `receipt`, because it needs that before it sends. */
const NAMED_BY_PAGE = ['/api/consultations', '/api/lessons', '/api/declarations']

type Content = Record<string, unknown>
type Send = (body: object) => Promise<Reply>

function put(content: Content, [field, ...below]: string[], id: string): Content {
  return field
    ? { ...content, [field]: below.length ? put(content[field] as Content, below, id) : id }
    : content
}

const MAYBE_SAVED = {
  ...UNCONFIRMED,
  zh: '连不上服务器，还不能确认是否已保存。再提交之前，请先看看是否已经生效。',
  en: 'The server cannot be reached, so this may or may not be saved. Check whether it took effect before you send it again.',
}

/** The hub would not recognise a repeat, so a form only says that the outcome is open. */
async function sendWithoutId(route: string, send: () => Promise<Reply>): Promise<unknown> {
  const mayStore = presses[0]?.shown && !SENT_PLAINLY.test(route)
  return (await (mayStore ? sentOnce(send, MAYBE_SAVED) : send())).answer
}

/** Gives a POST the ids that its route takes, and delivers it as a command where the hub can recognise its repeat. */
export async function sendJson(route: string, path: string, body: object, send: Send): Promise<unknown> {
  // A copy, because the form's own values change as the person types on.
  const content = JSON.parse(JSON.stringify(body)) as Content
  const idPath = __ID_PATHS__[route] ?? 'requestId'
  const letter = makes[route as MakingRoute]
  const named = NAMED_BY_PAGE.includes(route) && (content.id ?? content.receipt)
  const under = (id: string) => put(content, idPath.split('.'), id)

  if (!idPath && !letter && !named) return sendWithoutId(route, () => send(content))
  if (SENT_PLAINLY.test(route)) return (await send(under(idOfPress(path, content).id))).answer
  // A receipt is a secret, so it stays out of the place, which the tab stores.
  if (named)
    return deliver({
      place: `${path} ${content.id ?? ''}`,
      content,
      makes: named,
      send: () => send(content),
    })
  if (!letter) return deliver({ place: path, content, send: (id) => send(under(id)) })

  async function make(requestId: string): Promise<Reply> {
    const id = letter + requestId.slice(1)
    const { answer, repeat } = await send({ ...under(requestId), id })
    return { answer: { ...(answer as object), id }, repeat }
  }
  return deliver({ place: path, content, send: make })
}

/** Enough to tell one upload from another without reading it. */
export function describeFile(body: Blob | FormData): object {
  const parts = body instanceof Blob ? [body] : [...body.values()]
  return { parts: parts.map((it) => (typeof it === 'string' ? it : [it.size, (it as File).lastModified])) }
}
