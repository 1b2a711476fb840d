import { flushPromises } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { RefusedError, UNCONFIRMED } from '@/shared/api/refusal'
import { question } from '@/shared/forms/edits/clashes'
import { useEdit } from '@/shared/forms/edits/useEdit'
import type { Values } from '@/shared/forms/edits/values'

const refused = (rule: string, more = {}) => new RefusedError({ rule, zh: '', en: '', ...more }, 409)

describe.each(['was', 'version'])('on a route that takes %s', (kind) => {
  function open() {
    const stored = { name: '甲', place: '一楼', version: 1 }
    const edit = useEdit({ name: [() => '名称'], place: [() => '地点'] }, async () => ({ ...stored }))
    const form = edit.begin(stored)
    const write = (values: Values) => Object.assign(stored, values, { version: stored.version + 1 })

    async function send(values: Values, was: Values = {}) {
      if (kind === 'version' && values.version !== stored.version) throw refused('policy.changed')
      if (kind === 'version') return write(values)
      const changed = (['name', 'place'] as const).filter((it) => values[it] !== was[it])
      const clash = changed.find((it) => ![was[it], values[it]].includes(stored[it]))
      if (clash) throw refused('edit.clash', { stored: { [clash]: stored[clash] } })
      return write(Object.fromEntries(changed.map((it) => [it, values[it]])))
    }
    return { stored, edit, form, write, send }
  }

  it('keeps what somebody else changed in another field', async () => {
    const { stored, edit, form, write, send } = open()
    write({ place: '二楼' })
    await edit.save({ ...form, name: '乙' }, send)
    expect(stored).toMatchObject({ name: '乙', place: '二楼' })
  })

  it.each([
    [[], { name: '乙', place: '二楼' }],
    [['name'], { name: '丙', place: '二楼' }],
    [undefined, { name: '丙', place: '一楼' }],
  ])('stores what the person chooses: %j', async (yielded, expected) => {
    const { stored, edit, form, write, send } = open()
    write({ name: '丙' })
    const saving = edit.save(Object.assign(form, { name: '乙', place: '二楼' }), send).catch(() => undefined)
    await flushPromises()
    expect(question.value!.clashes).toEqual([{ name: 'name', label: '名称', mine: '乙', theirs: '丙' }])
    question.value!.answer(yielded)
    await saving
    expect(stored).toMatchObject(expected)
    expect(form.name).toBe('乙')
  })

  it.each([
    ['甲', true],
    ['丙', true],
    ['甲', false],
    ['丙', false],
  ])('stores %s after a lost answer, whether that save arrived (%s)', async (name, arrived) => {
    const { stored, edit, form, send } = open()
    const lost = edit.save({ ...form, name: '乙' }, async (values, was) => {
      if (arrived) await send(values, was)
      throw new RefusedError(UNCONFIRMED, 0)
    })
    await expect(lost).rejects.toThrow()
    await edit.save({ ...form, name }, send)
    expect(stored.name).toBe(name)
  })
})

it('keeps what two people add to a list that grows', async () => {
  const edit = useEdit({ items: ['agenda.title', undefined, 'grows'] })
  const stored = { items: ['学习（改）', '甲加的'] }
  edit.begin({ items: ['学习'] })
  const saved = await edit.save({ items: ['学习', '乙加的'] }, async (values, was) => {
    if (`${was!.items}` !== `${stored.items}`) throw refused('edit.clash', { stored })
    return values.items
  })
  expect(saved).toEqual(['学习（改）', '甲加的', '乙加的'])
})
