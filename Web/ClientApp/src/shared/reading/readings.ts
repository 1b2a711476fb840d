import {
  getCurrentScope,
  hasInjectionContext,
  inject,
  onScopeDispose,
  provide,
  shallowReactive,
  toRaw,
  watchEffect,
  type EffectScope,
  type InjectionKey,
  type Ref,
} from 'vue'
import { RefusedError } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'

/** What the shell and the forms know of a reader. */
export interface Reading {
  data: Readonly<Ref<unknown>>
  /** Why the last read failed, where trying again may help. */
  outage: Readonly<Ref<Refusal | undefined>>
  load: () => Promise<void>
}

/** The readings of a component and of those around it: the figures from which its commands are sent. */
interface Readings {
  own: Reading[]
  stale: () => Reading[]
}

const STALE: Refusal = {
  rule: 'client.stale',
  zh: '页面上的内容没能更新，可能已经过时，所以这次没有提交。请稍后重试。',
  en: 'The page could not be updated and may be out of date, so nothing was sent. Try again later.',
}
const RENEWED: Refusal = {
  rule: 'client.renewed',
  zh: '页面上的内容刚刚有更新，这次还没有提交。请核对后再提交。',
  en: 'The page has just been updated, and nothing was sent. Check it, then send again.',
}

const AROUND: InjectionKey<Readings> = Symbol()
const byScope = new WeakMap<EffectScope, Readings>()
const open = shallowReactive(new Set<Reading>())
const said = shallowReactive(new Map<object, Refusal | undefined>())

export function useReadings(): Readings {
  const scope = getCurrentScope()
  if (!scope || !hasInjectionContext()) return { own: [], stale: () => [] }
  if (!byScope.has(scope)) {
    const around = inject(AROUND, undefined)
    const own: Reading[] = []
    const stale = () => [...(around?.stale() ?? []), ...own.filter((it) => it.data.value && it.outage.value)]
    byScope.set(scope, { own, stale })
    provide(AROUND, { own, stale })
  }
  return byScope.get(scope)!
}

/** Reads again before a command is sent. Throws unless the figures that the person saw still hold. */
export async function renewStale(stale: Reading[], mayDiffer: boolean): Promise<void> {
  const figures = () => JSON.stringify(stale.map((it) => it.data.value))
  const seen = figures()
  await Promise.all(stale.map((it) => it.load()))
  const outage = stale.map((it) => it.outage.value).find(Boolean)
  if (outage) throw new RefusedError(navigator.onLine ? STALE : outage, 0)
  if (!mayDiffer && figures() !== seen) throw new RefusedError(RENEWED, 0)
}

/** Has the shell say when this reading fails, unless the page does. */
export function useWatchedByShell(reading: Reading): void {
  open.add(reading)
  onScopeDispose(() => open.delete(reading))
}

/** For the components that show a refusal. */
export function useSaid(refusal: () => Refusal | undefined): void {
  watchEffect(() => said.set(refusal, toRaw(refusal())))
  onScopeDispose(() => said.delete(refusal))
}

export const unsaidFailures = (): Reading[] =>
  [...open].filter((it) => it.outage.value && ![...said.values()].includes(it.outage.value))
