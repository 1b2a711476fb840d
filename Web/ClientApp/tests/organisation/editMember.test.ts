import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import EditMember from '@/officer/organisation/members/EditMember.vue'
import type { MemberFileView } from '@/shared/api/schema'
import { i18n } from '@/shared/i18n'

it('sends a field that was put back after a lost answer', async () => {
  const sent: object[] = []
  vi.stubGlobal('fetch', async (_: string, { body }: { body: string }) => {
    sent.push(JSON.parse(body))
    throw new TypeError('Failed to fetch')
  })
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  const file = {
    person: { member: 'm-1', name: '张伟', category: 'full', relation: 'registered' },
  } as MemberFileView
  const page = mount(EditMember, { props: { file }, global: { plugins: [i18n, createPinia()] } })
  onTestFinished(() => page.unmount())
  await page.get('button').trigger('click')

  for (const [name, was] of [
    ['六部', '张伟'],
    ['张伟', '六部'],
  ]) {
    await page.get('input').setValue(name)
    await page.get('form').trigger('submit')
    await vi.runAllTimersAsync()
    expect(sent.pop()).toEqual({ requestId: expect.any(String), name, reason: '', was: { name: was } })
  }
})
