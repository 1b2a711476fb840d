import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import AskForm from '@/member/cases/ask/AskForm.vue'
import EntryRow from '@/member/cases/ask/EntryRow.vue'
import Composer from '@/member/gatherings/room/Composer.vue'
import * as media from '@/shared/api/media'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { useLive } from '@/shared/stores/live'
import { eventually } from '../eventually'

const SENT = { media: 'p-1', name: '现场.mp4', bytes: 4 }
const video = new File(['film'], SENT.name, { type: 'video/mp4' })
let page: VueWrapper

async function hand(type: 'paste' | 'drop') {
  const data = { types: ['Files'], files: [video] }
  const event = new Event(type, { cancelable: true })
  document.dispatchEvent(
    Object.assign(event, { [type === 'paste' ? 'clipboardData' : 'dataTransfer']: data }),
  )
  await eventually(() => expect(page.text()).toContain(SENT.name))
}

beforeAll(() => useLocale('zh').then(() => useWords(['ask'])))
beforeEach(() => {
  setActivePinia(createPinia())
  vi.stubGlobal('fetch', async () => Response.json({ id: 'q-1', head: 2, as: 'member' }))
  vi.spyOn(media, 'uploadFile').mockResolvedValue(SENT)
  vi.spyOn(useLive(), 'send').mockReturnValue()
})
afterEach(() => {
  page.unmount()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

describe('a file in a consultation', () => {
  it.each(['paste', 'drop'] as const)('is taken by %s, and a video goes as a file', async (type) => {
    page = mount(Composer, { props: { gathering: 'q-1' }, global: { plugins: [i18n] } })
    await hand(type)
    await page.trigger('submit')

    await eventually(() => expect(useLive().send).toHaveBeenCalledWith('q-1', { text: '', file: SENT }))
  })

  it('follows a new question, whose form stays until the file is up', async () => {
    const routes = [{ path: '/:any(.*)', component: { render: () => null } }]
    const router = createRouter({ history: createMemoryHistory(), routes })
    const push = vi.spyOn(router, 'push').mockResolvedValue()
    page = mount(AskForm, { global: { plugins: [i18n, router] } })
    await hand('drop')
    vi.mocked(media.uploadFile).mockRejectedValueOnce(new Error('broke off'))
    await page.trigger('submit')
    await eventually(() => expect(page.find('[data-testid=attachment] [role=alert]').exists()).toBe(true))
    expect(push).not.toHaveBeenCalled()

    await page.trigger('submit')
    await flushPromises()

    const [id, message] = vi.mocked(useLive().send).mock.calls[0]!
    expect(message).toEqual({ text: '', file: SENT })
    expect(push).toHaveBeenCalledExactlyOnceWith(`/ask/${id}`)
  })

  it('is a link to download it', () => {
    const item = { s: 2, k: 'message', at: 0, by: 'm-1', name: '王芳', file: SENT } as const
    page = mount(EntryRow, { props: { item, own: false, read: false }, global: { plugins: [i18n] } })

    expect(page.get('a').attributes()).toMatchObject({ href: '/api/media/p-1', download: SENT.name })
  })
})
