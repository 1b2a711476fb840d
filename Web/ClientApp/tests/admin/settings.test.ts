import { flushPromises, mount } from '@vue/test-utils'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import '@/admin'
import EditSettings from '@/admin/admin/settings/EditSettings.vue'
import { about, isLocked, shown } from '@/admin/admin/settings/settings'
import { post } from '@/shared/api/http'
import { RefusedError } from '@/shared/api/refusal'
import type { SettingView } from '@/shared/api/schema'
import { i18n, useLocale, useWords } from '@/shared/i18n'

vi.mock('@/shared/api/http', async (real) => ({ ...(await real<object>()), post: vi.fn() }))

const setting = (more: Partial<SettingView> = {}): SettingView => ({
  key: 'Room:MemberRate',
  value: '1',
  default: '1',
  source: 'default',
  place: '',
  kind: 'number',
  secret: false,
  applies: 'atOnce',
  awaitsRestart: false,
  version: 0,
  history: [],
  ...more,
})

describe('settings', () => {
  beforeAll(async () => {
    await useLocale('zh')
    await useWords(['settings'])
  })

  it('are locked where the server sets them, and say what is dangerous', () => {
    expect(
      (['commandLine', 'environment', 'file', 'console', 'default'] as const).map((source) =>
        isLocked(setting({ source })),
      ),
    ).toEqual([true, true, true, false, false])
    expect(isLocked(setting({ applies: 'onServer' }))).toBe(true)
    expect(about('Payments:Merchants:3:Id')).toEqual({ title: '商户号', danger: '党费会付到这个商户。' })
    expect(shown(setting({ kind: 'span' }), '1.00:30:00')).toBe('1 天 30 分钟')
  })

  it('show the second of two operators the difference, and keep what they typed', async () => {
    const secret = setting({
      key: 'WeCom:Secret',
      kind: 'text',
      secret: true,
      source: 'console',
      value: '•••',
      version: 1,
    })
    const theirs = setting({
      value: '5',
      source: 'console',
      version: 7,
      history: [{ save: 7, before: '', after: '5', at: 0, by: 'li' }],
    })
    const form = mount(EditSettings, {
      props: {
        title: '',
        settings: [setting(), secret],
        reload: (): unknown => form.setProps({ settings: [theirs, secret] }),
      },
      global: { plugins: [i18n], stubs: { Sheet: { template: '<div><slot /></div>' } } },
    })
    const save = async () => {
      await form.get('form').trigger('submit')
      await flushPromises()
      return (vi.mocked(post).mock.lastCall![1] as { edits: unknown }).edits
    }
    vi.mocked(post).mockRejectedValueOnce(new RefusedError({ rule: 'setting.changed', zh: '', en: '' }, 409))
    await form.get('input').setValue('2')

    expect(await save()).toEqual([{ key: 'Room:MemberRate', value: '2', seen: 0 }])
    expect(form.get('[data-testid=setting-overtaken]').text()).toContain('li 刚把它从“1”改成了“5”')
    expect(form.emitted('close')).toBeUndefined()
    expect(await save()).toEqual([{ key: 'Room:MemberRate', value: '2', seen: 7 }])
    expect(form.emitted('close')).toHaveLength(1)
  })
})
