import { enableAutoUnmount, disableAutoUnmount, flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { h, ref } from 'vue'
import { sayFaults } from '@/shared/components/faults'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { excess } from '@/shared/forms/limits'
import { i18n, useLocale } from '@/shared/i18n'
import { useSession } from '@/shared/stores/session'

function studioForm(label = '简介') {
  const about = ref('')
  const field = () =>
    h(Field<string>, {
      modelValue: about.value,
      'onUpdate:modelValue': (text) => (about.value = text!),
      label,
      limit: 'FoundStudio.about',
    })
  const sheet = mount(FormSheet, {
    props: { title: '工作室', confirm: '保存', testid: 'save', draft: true, run: async () => {} },
    slots: {
      default: () => [
        field(),
        h('label', [label, h('input', { type: 'radio', name: 'when', value: 'later' })]),
      ],
    },
    global: { plugins: [i18n] },
    attachTo: document.body,
  })
  return { about, sheet, area: sheet.get('textarea') }
}

disableAutoUnmount()
enableAutoUnmount(afterEach)
beforeAll(async () => {
  sayFaults()
  await useLocale('zh')
})
beforeEach(() => {
  localStorage.clear()
  setActivePinia(createPinia())
  Object.assign(useSession(), { me: { member: 'm-1' } })
})

describe('A field with a limit', () => {
  it('keeps what is pasted, says once how much is too much, and holds the form back', async () => {
    const { about, sheet, area } = studioForm()
    await area.setValue('长'.repeat(312))

    expect(about.value).toHaveLength(312)
    expect(sheet.get('form').element.reportValidity()).toBe(false)
    expect(sheet.findAll('[role=alert]').map((it) => it.text())).toEqual(['超出 12 字 · 312 / 300'])
  })

  it('counts as the hub does, and only near the limit', async () => {
    const { sheet, area } = studioForm()
    await area.setValue('短')
    expect(sheet.find('[data-testid=text-count]').exists()).toBe(false)

    await area.setValue(` ${'𠮷'.repeat(300)}\n`)
    expect(sheet.get('[data-testid=text-count]').text()).toBe('300 / 300')
    expect(sheet.get('form').element.checkValidity()).toBe(true)
  })
})

it('names a text that the hub found too long once, by its label', async () => {
  await studioForm().area.setValue('长'.repeat(301))
  const fault = { rule: 'text.too-long', zh: '“about”最多 300 个字。', en: '' }
  const refusal = { ...fault, rule: 'request.invalid', fields: { about: fault } }

  expect(mount(RefusalNote, { props: { refusal }, global: { plugins: [i18n] } }).text()).toBe(
    '“简介”最多 300 个字。',
  )
})

it('holds each line of a list against the limit', () => {
  expect(excess(`${'长'.repeat(30)}\n${'长'.repeat(32)}`, 'PeerCard.offers')).toBe(2)
})

describe('The draft of a field', () => {
  it('is found in another language, also where it is too long', async () => {
    const first = studioForm()
    await first.area.setValue('长'.repeat(400))
    await first.sheet.get('[type=radio]').setValue(true)
    await first.sheet.get('[type=radio]').trigger('input')
    first.sheet.unmount()

    const { about, sheet } = studioForm('About')
    await flushPromises()
    expect(about.value).toBe('长'.repeat(400))
    expect(sheet.get<HTMLInputElement>('[type=radio]').element.checked).toBe(true)
  })
})
