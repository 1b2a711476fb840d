import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import Offer from '@/member/study/Offer.vue'
import type { StudyBrief } from '@/shared/api/schema'
import type { Me } from '@/shared/api/wire'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { useSession } from '@/shared/stores/session'

it('offers an item to another organisation as another command, though the first answer was lost', async () => {
  await useLocale('zh')
  await useWords(['study'])
  setActivePinia(createPinia())
  const offices = ['b-1', 'b-2'].map((node) => ({ role: 'secretary', node, nodeName: node }))
  useSession().me = { member: 'm-1', offices } as unknown as Me
  const sent = new Map<string, string>()
  vi.stubGlobal('fetch', async (path: string, { body }: { body: string }) => {
    sent.set(path, (JSON.parse(body) as { requestId: string }).requestId)
    throw new TypeError('Failed to fetch')
  })
  onTestFinished(() => void vi.unstubAllGlobals())
  const offer = mount(Offer, { props: { item: { id: 's-1' } as StudyBrief }, global: { plugins: [i18n] } })
  onTestFinished(() => offer.unmount())

  vi.useFakeTimers({ toFake: ['setTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  for (const node of ['b-1', 'b-2']) {
    await offer.find('select').setValue(node)
    await offer.find('button').trigger('click')
    await vi.runAllTimersAsync()
  }

  expect([...sent.keys()]).toEqual(['/api/nodes/b-1/study/pick', '/api/nodes/b-2/study/pick'])
  expect(new Set(sent.values()).size).toBe(2)
})
