import { getActivePinia } from 'pinia'
import { ref } from 'vue'
import { afterWriting } from '@/shared/api/exchange'
import { get } from '@/shared/api/http'
import type { NamesakeHint } from '@/shared/api/schema'
import { useSession } from '@/shared/stores/session'

const MAX_MEMBERS = 100
/** Thousands open these in the same minute, so they ask only once two of a name have spoken. */
const CROWDED = /^\/($|room\/|chat\/)/

/** The members whom the open page has shown, by name. */
const shown = new Map<string, Set<string>>()
const asked = new Set<string>()
const waitingNames = new Set<string>()
const hints = new Map<string, NamesakeHint>()
/** The lists above fill while a page renders, so it is told of a change afterwards. */
const revision = ref(0)
let page = ''

/** Set by a room. Its crowd would all ask at the same message, so there namesakes keep their numbers. */
export const room = { isLarge: false }

function forget() {
  shown.clear()
  asked.clear()
}

// A merge or a new name can end a likeness.
afterWriting.add(() => {
  // A chat or a room writes all the time, but never to the roster.
  if (/^\/(chat|room)\//.test(page)) return
  if (!hints.size && [...shown.values()].every((same) => same.size < 2)) return
  forget()
  revision.value++
})

async function ask() {
  const members = [...waitingNames].flatMap((name) => [...(shown.get(name) ?? [])])
  waitingNames.clear()
  if (!getActivePinia() || useSession().state !== 'in') return
  for (let at = 0; at < members.length; at += MAX_MEMBERS) {
    const some = members.slice(at, at + MAX_MEMBERS)
    const found = (await get('/api/namesakes', { members: some.join() })).hints
    for (const member of some) {
      const hint = found[member]
      if (hint) hints.set(member, hint)
      if (hint || hints.delete(member)) revision.value++
    }
  }
}

function note(member: string, name: string, asks: boolean): Set<string> {
  if (page !== location.pathname) {
    page = location.pathname
    forget()
    hints.clear()
  }
  const same = shown.get(name) ?? new Set<string>()
  if (same.size && !same.has(member)) void Promise.resolve().then(() => revision.value++)
  shown.set(name, same.add(member))
  if (asks && !asked.has(member)) {
    same.forEach((it) => asked.add(it))
    // Without an answer, namesakes still have their numbers.
    if (!waitingNames.size)
      Promise.resolve()
        .then(ask)
        .catch(() => undefined)
    waitingNames.add(name)
  }
  return same
}

/** Asks about these people even in a room: a voter has to know which of two namesakes stands. */
export function lookUp(people: readonly { member: string; name: string }[]): void {
  for (const it of people) note(it.member, it.name, true)
}

/** What tells a member from the others of that name, on this page or in their branch. */
export function hintOf(member: string, name: string, asks: boolean): NamesakeHint | undefined {
  void revision.value
  const isTalk =
    location.pathname.startsWith('/chat/') || (location.pathname.startsWith('/room/') && !room.isLarge)
  const clashes = isTalk && (shown.get(name)?.size ?? 0) > 1
  const same = [...note(member, name, clashes || (asks && !CROWDED.test(location.pathname)))]
  const hint = hints.get(member)
  const numbers = new Set(same.flatMap((it) => hints.get(it)?.number ?? []))
  return same.length < 2 || numbers.size === same.length
    ? hint
    : { ...hint, number: same.sort().indexOf(member) + 1 }
}
