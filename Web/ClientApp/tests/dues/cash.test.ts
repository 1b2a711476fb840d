import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import CashForm from '@/officer/dues/CashForm.vue'
import type { DuesView } from '@/shared/api/schema'
import { i18n, useLocale, useWords } from '@/shared/i18n'

afterEach(() => vi.unstubAllGlobals())

it('names the receipt that has paid the chosen month, and books no remainder', async () => {
  await useWords(['dues', 'funds'])
  await useLocale('zh')
  vi.stubGlobal('fetch', vi.fn())
  const month = '2026-07-01'
  const view = (bills: object[], receipts: object[]) => ({ month, bills, receipts }) as DuesView
  const form = mount(CashForm, {
    props: { member: 'm-1', view: view([{ upTo: month, fen: 15_000, lines: [] }], []) },
    global: { plugins: [i18n], stubs: { BillFields: true } },
  })

  await form.setProps({ view: view([], [{ id: 'r-1', fen: 17_000 }]) })
  await form.trigger('submit').then(flushPromises)

  expect(form.get('[data-testid=cash-stored]').text()).toContain('170.00')
  expect(fetch).not.toHaveBeenCalled()
})
