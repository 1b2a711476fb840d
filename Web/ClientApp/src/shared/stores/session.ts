import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { listenForRefusals } from '@/shared/api/http'
import { RefusedError, refusalOf } from '@/shared/api/refusal'
import type { OptionalPart } from '@/shared/api/schema'
import { forgetUnsettled } from '@/shared/api/commands/unsettled'
import * as api from '@/shared/api/session'
import type { Me, Refusal } from '@/shared/api/wire'
import { isHeld, hasUnsentText, startAnew } from '@/shared/forms/unsent'
import { draftKey, outboxKey } from '@/shared/live/outboxStore'
import { deviceStorage, tabStorage } from '@/shared/storage'

/** Where the last week of study is kept for offline use. It goes with the session, however that ends. */
export const OFFLINE_WEEK = 'hub.study'
/** The same for the other parts of Today. */
export const OFFLINE_TODAY = 'hub.today'
/** Set while this tab is not to sign in through the company by itself. */
export const BY_HAND = 'hub.by-hand'

/** 运营官, 财务官, 宣传官 and 党务干事. They are not officers: each post opens its own pages only. */
export const POSTS = ['operations', 'finance', 'publicist', 'clerk'] as const
export type Post = (typeof POSTS)[number]
const KEEPERS = ['secretary', 'deputy', 'organisation']

/** Who is signed in. `unknown` until the hub has answered once. */
export const useSession = defineStore('session', () => {
  const me = ref<Me>()
  const state = ref<'unknown' | 'in' | 'out'>('unknown')
  /** Why the hub did not answer when last asked. */
  const away = ref<Refusal>()
  /** Offices of the tree: who leads what members founded themselves governs nothing else. */
  const offices = computed(() => me.value?.offices.filter((it) => !/^[vl]-/.test(it.node)) ?? [])
  const isOfficer = computed(() => offices.value.some((it) => !POSTS.some((post) => post === it.role)))
  /** Whether an officers' page is open to the member, given the posts that also open it. */
  const opens = (posts: readonly Post[] = []) =>
    isOfficer.value || offices.value.some((it) => posts.some((post) => post === it.role))

  /** The first organisation whose files the member keeps, as its secretary, deputy or organisation officer. */
  const keeps = computed(() => offices.value.find((it) => KEEPERS.includes(it.role))?.node)

  /** Holds a post in the tree; who only leads a virtual branch or life group governs nothing there. */
  const governs = computed(() => me.value?.offices.some((it) => it.node.startsWith('b-')) ?? false)

  /** A branch with nothing above it: nobody asks it for reports, and it has no other secretaries. */
  const isAlone = computed(() => ['branch', 'jointBranch'].includes(me.value?.nodePath[0]?.kind ?? ''))

  /** Whether an optional part is switched on. What belongs to none always is. */
  const has = (part?: OptionalPart) => !part || !me.value?.off?.includes(part)

  /** The only page that is open while the member has to set a password or a second factor. */
  const first = computed(() =>
    me.value?.mustChange ? (me.value.mustEnrol ? 'account' : 'password') : undefined,
  )

  listenForRefusals((error) => {
    if (error.status === 401 && state.value === 'in' && !error.refusal.rule.startsWith('operator.')) ended()
    if (error.refusal.rule === 'part.off' && state.value === 'in') void load().catch(() => undefined)
    const mustEnrol = error.refusal.rule === 'factor.required'
    if ((mustEnrol || error.refusal.rule === 'password.must-change') && me.value)
      me.value = { ...me.value, mustChange: true, mustEnrol }
  })

  let last: string | undefined
  function began(answer: Me): void {
    if (last && last !== answer.member) return startAnew()
    last = answer.member
    me.value = answer
    if (state.value === 'out') isHeld.value = false
    state.value = 'in'
  }
  function ended(): void {
    deviceStorage.removeItem(OFFLINE_WEEK)
    deviceStorage.removeItem(OFFLINE_TODAY)
    if (state.value === 'in') isHeld.value = hasUnsentText() && !location.pathname.startsWith('/admin')
    // A page that is held stays as it is, so it goes on seeing its member.
    if (!isHeld.value) me.value = undefined
    state.value = 'out'
  }
  watch(isHeld, (held) => !held && state.value === 'out' && (me.value = undefined))

  /** Throws only where the hub cannot be reached: being signed out is an answer. */
  async function load(): Promise<void> {
    try {
      began(await api.readMe())
    } catch (error) {
      if (error instanceof RefusedError && error.status === 401) return ended()
      away.value = refusalOf(error)
      throw error
    }
  }

  async function signIn(number: string, password: string, phone = false): Promise<void> {
    began(await api.signIn(number, password, api.deviceName(navigator.userAgent), phone))
  }

  async function signOut(everywhere: boolean): Promise<void> {
    await api.signOut(everywhere)
    tabStorage.setItem(BY_HAND, '1')
    // Unsent words outlast a session that ends by itself, but not this.
    deviceStorage.removeItem(outboxKey(last!))
    deviceStorage.removeAll(draftKey(last!))
    forgetUnsettled()
    ended()
    isHeld.value = false
    me.value = undefined
  }

  async function changePassword(current: string, next: string): Promise<void> {
    await api.changePassword(current, next)
    await load()
  }

  return {
    me,
    state,
    away,
    first,
    offices,
    isOfficer,
    opens,
    governs,
    keeps,
    isAlone,
    has,
    load,
    signIn,
    signOut,
    changePassword,
    ended,
  }
})
