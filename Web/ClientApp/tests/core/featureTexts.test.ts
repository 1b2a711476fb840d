import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, it } from 'vitest'
import { textOf } from '@/member/notifications/notices/kinds'
import '@/officer'
import type { NoticeView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { joinWords } from '@/shared/i18n/translate'

const { schemas } = JSON.parse(readFileSync('openapi.json', 'utf8')).components
const valuesOf = (name: string): string[] => schemas[name].enum.filter(Boolean)

/** One notice of a kind, or one for each value where a field named like the kind says what happened. */
function noticesOf(kind: string): object[] {
  if (kind === 'office') return ['began', 'ended'].map((variant) => ({ kind, variant }))
  if (kind === 'flow')
    return valuesOf('Flow').flatMap((flow) =>
      ['asked', 'granted', 'declined', 'dropped'].map((event) => ({ kind, variant: `${flow}.${event}` })),
    )
  const field = JSON.stringify(schemas.NoticeView.properties[kind] ?? {})
  const news = field.match(/schemas\/(\w+)/)?.[1]
  return news ? valuesOf(news).map((value) => ({ kind, [kind]: value })) : [{ kind }]
}

afterAll(() => useLocale('zh'))

describe('the texts that features bring', () => {
  it.each(['zh', 'en'] as const)('cover every notice in %s', async (locale) => {
    await useLocale(locale)
    await useWords(['notices'])
    const texts = valuesOf('NoticeKind')
      .flatMap(noticesOf)
      .map((notice) => textOf({ at: 0, ...notice } as NoticeView, useFormat()))
    expect(texts.filter((text) => text.includes('notices.'))).toEqual([])
  })

  it.each(['zh', 'en'] as const)('cover every line of the desk in %s', async (locale) => {
    await useLocale(locale)
    await useWords(['org'])
    const keys = valuesOf('WorkItemKind').flatMap((kind) =>
      ['one', 'many', 'act', 'line'].map((key) => `org.${kind}.${key}`),
    )
    expect(keys.filter((key) => !i18n.global.te(key))).toEqual([])
  })

  it('give each kind one owner', () => {
    const notices = Object.values(
      import.meta.glob<object>('/src/**/notices.ts', { eager: true, import: 'kinds' }),
    )
    const deskLines = Object.values(
      import.meta.glob<object>('/src/**/deskLines.ts', { eager: true, import: 'kinds' }),
    )
    for (const features of [notices, deskLines]) {
      const kinds = features.flatMap(Object.keys)
      expect(kinds).toEqual([...new Set(kinds)])
    }
  })

  it('share groups, but never a key', () => {
    expect(joinWords([{ group: { a: 'A' } }, { group: { b: 'B' } }])).toEqual({ group: { a: 'A', b: 'B' } })
    expect(() => joinWords([{ group: { a: 'A' } }, { group: { a: 'B' } }])).toThrow('key a')
  })
})
