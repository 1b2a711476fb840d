import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeAll, expect, it, vi } from 'vitest'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import Search from '@/member/gatherings/search/Search.vue'
import { eventually } from '../eventually'

beforeAll(async () => {
  await useWords(['search'])
  await useLocale('zh')
  setActivePinia(createPinia())
})

it('shows what it finds, however often Enter is pressed meanwhile', async () => {
  const answers: ((page: Response) => void)[] = []
  vi.stubGlobal('fetch', async (path: string) =>
    path === '/api/search' ? new Promise((answer) => answers.push(answer)) : Response.json([]),
  )
  const page = mount(Search, { global: { plugins: [i18n], stubs: { RouterLink: true } } })
  const [field, form] = [page.get('input'), page.get('form')]
  await field.setValue('夜班')
  await form.trigger('submit')
  await form.trigger('submit')
  answers[0]!(Response.json({ items: [] }))
  await form.trigger('submit')
  await eventually(() => expect(page.find('[data-testid=search-none]').exists()).toBe(true))

  await field.setValue('早班')
  await form.trigger('submit')
  expect(page.find('[data-testid=search-none]').exists(), 'nothing is known of the new words').toBe(false)
})
