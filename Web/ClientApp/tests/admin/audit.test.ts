import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { mount } from '@vue/test-utils'
import { beforeAll, describe, expect, it } from 'vitest'
import { defineComponent } from 'vue'
import type { AuditEntry } from '@/member/registry/data/api'
import { useAuditWords } from '@/officer/registry/data/useAuditWords'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import en from '@/member/registry/data/words.en'
import zh from '@/member/registry/data/words.zh'
import type { AuditKinds } from '@/shared/featureTexts'
import { namesBelow } from '../../scripts/files.mjs'

const ROOT = `${resolve(import.meta.dirname, '../../../..')}/`
const sources = (folder: string): string[] =>
  namesBelow(ROOT + folder)
    .filter((it) => it.endsWith('.cs') && !/(^|\/)(obj|bin|node_modules)\//.test(it))
    .map((it) => `${folder}/${it}`)
const code = ['Platform', 'Grains', 'Modules', 'Web']
  .flatMap(sources)
  .map((it) => readFileSync(ROOT + it, 'utf8'))
// Each feature has the names of what it records in a class called …Actions.
const actions = code
  .flatMap((it) => [...it.matchAll(/static class \w+Actions\s*\{.*?\n\}/gs)])
  .flatMap((it) => [...it[0].matchAll(/const string \w+\s*=\s*"([^"]+)"/g)])
  .map((it) => it[1]!)
const kindOf = (action: string) => action.split('.')[0]!
const offered = Object.values(
  import.meta.glob<AuditKinds>('/src/**/audit.ts', { eager: true, import: 'kinds' }),
).flatMap((kinds) => Object.entries(kinds))

let words: ReturnType<typeof useAuditWords>
beforeAll(async () => {
  await useWords(['data', 'transfer', 'development'])
  await useLocale('en')
  await useLocale('zh')
  const Probe = defineComponent({
    setup() {
      words = useAuditWords()
      return () => null
    },
  })
  mount(Probe, { global: { plugins: [i18n] } })
})
const entry = (action: string, detail: string, subject = ''): AuditEntry => ({
  at: 0,
  actor: '甲',
  action,
  subject,
  detail,
  place: '',
  removed: false,
})

describe('the audit', () => {
  it('has words in both languages for every action that the hub records', () => {
    expect(actions.length).toBeGreaterThan(100)
    for (const list of [zh.actions, en.actions] as Record<string, string>[])
      expect(actions.filter((it) => !list[it])).toEqual([])
    expect(Object.keys(zh.actions!).filter((it) => !actions.includes(it))).toEqual([])
  })

  it('offers every kind to choose from, with words, but for what members ask in confidence and whom they hide from', () => {
    const kinds = new Set(actions.map(kindOf))
    kinds.delete('consultation')
    kinds.delete('privacy')
    expect(Object.keys(words.kinds()).sort()).toEqual([...kinds].sort())
    expect(offered.filter(([, name]) => !name.zh || !name.en)).toEqual([])
    expect(offered).toHaveLength(kinds.size)
  })

  it('lists the kinds in an order that no folder decides', () => {
    expect(new Set(offered.map(([, kind]) => kind.order)).size).toBe(offered.length)
  })

  it('records actions by the names that the features have for them alone', () => {
    const literal =
      /(new AuditWrite\(|\.Audit\(|NoteAsync\(|\bAction\s+=\s|\bOrder\(\s*draft,)[^;]*?\$?"[a-z-]+\.[\w{.-]+"/
    expect(code.flatMap((it) => it.match(literal)?.[0] ?? [])).toEqual([])
    expect(new Set(actions).size).toBe(actions.length)
  })

  it('says a detail in words and names, and keeps ids to itself', () => {
    const names = { 'b-1': '朝阳支部', 'm-2': '王芳' }
    const say = (action: string, detail: string) => words.detail(entry(action, detail), names)
    expect(say('people.export', 'PeopleCsv numbers')).toBe('党员（CSV） 含登记号码')
    expect(say('import.write', 'nodes 1, members 0, posts 0, enterprises 7')).toBe(
      '组织 1 党员 0 职务 0 企业 7',
    )
    expect(say('office.appoint', 'b-1 Secretary')).toBe('朝阳支部 书记')
    expect(say('member.mute', 'm-2')).toBe('王芳')
    expect(say('member.mute', 'm-9')).toBe('')
    expect(say('correction.decide', 'k-abcdefghijklmnopqrstuv Phone Applied')).toBe('手机 已更正')
    expect(say('transfer.passed', 'TargetBranchAccepted')).toBe('已接收')
    expect(say('message.hide', '17')).toBe('第 17 条')
    expect(say('audit.policy', 'roster.look -')).toBe('查看应到名单')
    expect(words.subject(entry('transfer.opened', '', 't-abcdefghijklmnopqrstuv'))).toBe('')
    expect(words.subject(entry('virtual.publish', '', 'virtual-rules'))).toBe('虚拟党支部成立规则')
  })
})
