import { shallowMount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import type { VirtualView } from '@/member/organisation/virtual/api'
import Settings from '@/member/organisation/virtual/Settings.vue'
import { i18n, useLocale, useWords } from '@/shared/i18n'

it('shows a pushed change of a virtual branch and keeps what its secretary is typing', async () => {
  await useLocale('zh')
  await useWords(['virtual'])
  const view = { id: 'v-1', kind: 'virtual', name: '骑手', topic: '学习', about: '' } as VirtualView
  const page = shallowMount(Settings, {
    props: { view, run: vi.fn() },
    global: { plugins: [i18n, createPinia()], renderStubDefaultSlot: true, stubs: { Field: false } },
  })
  const [name, topic] = page.findAll('input')
  await name!.setValue('骑手之家')

  await page.setProps({ view: { ...view, topic: '安全', members: 2 } })

  expect([name!.element.value, topic!.element.value]).toEqual(['骑手之家', '安全'])
})
