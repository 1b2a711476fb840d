import type { Command, Reply } from './command'

/** Previews, secret ballots, and what its page saves in the background with retries of its own. */
const SENT_PLAINLY = /\/(preview|draft|vote|form|record|exam\/answer)$|[?&]check=true/
/** These have no request id, and their page needs the `id` or `receipt` that it chose. */
const ONLY_MAKES = /^\/api\/(gatherings|consultations|censuses|lessons|declarations)$|\/replay\/lesson$/
/** These make a thing under the `id` that their page chose. */
const MAKES =
  /^\/api\/(cards|transfers|transfers\/units|virtual-branches|life-groups|enterprises)$|\/transfer$/
const ID_IN_QUERY = /([?&]requestId=)([^&]+)/

type Send = (path: string, body: unknown) => Promise<Reply>

function idFieldOf(path: string): string {
  if (/\/(say|breakouts\/notice)$/.test(path)) return 'clientId'
  return path.endsWith('/votes') ? 'id' : 'requestId'
}

/** The command that a POST stands for; undefined where the hub could not recognise its repeat. */
export function commandOf(path: string, body: unknown, send: Send): Command | undefined {
  if (SENT_PLAINLY.test(path)) return undefined
  const inQuery = ID_IN_QUERY.exec(path)?.[2]
  if (inQuery) {
    const under = (id: string) => path.replace(ID_IN_QUERY, (_, name: string) => name + id)
    return { place: under(''), id: inQuery, content: {}, isFile: true, send: (id) => send(under(id), body) }
  }

  // A copy, because the form's own values change as the person types on.
  const json = JSON.stringify(body ?? {})
  const field = idFieldOf(path)
  const under = (id?: string) =>
    JSON.parse(json, (key, value: unknown) => (key === field ? id : value)) as Record<string, unknown>
  const id = new RegExp(`"${field}":"([\\w-]+)"`).exec(json)?.[1]
  const content = under(undefined)
  if (id) {
    const makes = MAKES.test(path) ? content.id : undefined
    return { place: path, id, content, makes, send: (id) => send(path, under(id)) }
  }

  if (!ONLY_MAKES.test(path)) return undefined
  // A receipt is a secret, so it stays out of the place, which the tab stores.
  const makes = content.id ?? content.receipt
  return { place: `${path} ${content.id ?? ''}`, id: '', content, makes, send: () => send(path, content) }
}
