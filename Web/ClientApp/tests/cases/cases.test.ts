import { disableAutoUnmount, enableAutoUnmount, mount, RouterLinkStub } from '@vue/test-utils'
import { afterEach, beforeAll, describe, expect, it } from 'vitest'
import AnswerText from '@/member/cases/AnswerText.vue'
import CaseRow from '@/member/cases/CaseRow.vue'
import Thread from '@/member/cases/Thread.vue'
import { withKinds } from '@/member/cases/kinds'
import CallSheet from '@/later/services/requests/CallSheet.vue'
import type { CaseAnswer, CaseEntryView, CasePartyView, CaseSummary, CaseView } from '@/shared/api/schema'
import { i18n, useLocale, useWords } from '@/shared/i18n'

const global = { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } }

function line(entry: Partial<CaseEntryView>) {
  const view = {
    summary: { kind: 'mediation' },
    parties: [{ side: 'other', name: '某公司' }],
    entries: [{ at: 0, author: '韩艳安', readers: 'all', text: '', ...entry }],
  } as CaseView
  return mount(Thread, { props: { view }, global }).text()
}

// A composer that stays mounted would take the files that later tests paste.
disableAutoUnmount()
enableAutoUnmount(afterEach)
beforeAll(async () => {
  await useLocale('en')
  await withKinds(useWords(['cases', 'requests']))
})

describe('the thread of a case', () => {
  it('names once who settles their own part', () => {
    expect(line({ step: 'settle', word: 'other joined', side: 'other', author: '某公司' })).toMatch(
      /^某公司: takes part/,
    )
  })
  it('says in a sentence who closed it', () => {
    expect(line({ step: 'close', word: 'Agreed' })).toContain('韩艳安 closed the case (Agreed)')
  })
  it('writes out the day of a visit', () => {
    expect(line({ step: 'own', word: 'visit', text: '2026-12-26\n去了' })).toContain('Dec')
  })
})

describe('the list at a desk', () => {
  it('tells cases with one subject apart by when they were filed', () => {
    const row = (filedAt: number) => {
      const summary = { kind: 'appeal', subject: '居住证', state: 'filed', filedAt } as CaseSummary
      return mount(CaseRow, { props: { summary, to: '/', dated: true }, global }).text()
    }
    expect(row(0)).not.toBe(row(60_000))
  })
})

describe('an answer', () => {
  it('shows the promised day on its card', () => {
    const answer = { outcome: '', at: 0, version: 1, day: '2026-11-20' } as CaseAnswer
    const card = mount(AnswerText, { props: { answer, kind: 'suggestion' }, global })
    expect(card.get('[data-testid=answer-promised]').text()).toMatch(/20.*2026/)
  })
  it('that came by phone has nothing ticked until the broker ticks it', () => {
    const props = { id: 'cs-1', part: { name: '消防' } as CasePartyView, contacts: [] }
    const stubs = { FormSheet: { template: '<form><slot /></form>' } }
    const sheet = mount(CallSheet, { props, global: { ...global, stubs } })
    const radios = sheet.findAll<HTMLInputElement>('[type=radio]')
    expect(radios.map((it) => it.element.required && !it.element.checked)).toEqual([true, true, true, true])
  })
})
