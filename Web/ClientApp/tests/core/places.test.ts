import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { beforeAll, describe, expect, it } from 'vitest'
import { computed } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { routes as later } from '@/later'
import { findPages } from '@/member/gatherings/search/findPages'
import { ACTIONS, SYNONYMS } from '@/member/gatherings/search/synonyms'
import { routes as officer } from '@/officer'
import { router } from '@/router'
import { i18n, useLocale } from '@/shared/i18n'
import { isOffered, locate, offered, trailsOf } from '@/shared/places/locate'
import NavBar from '@/shared/shell/NavBar.vue'
import { HERE, loadSitemap, sitemap } from '@/shared/shell/sitemap'
import { useSession } from '@/shared/stores/session'

const NEW_HUB = ['training', 'assessment', 'enterprises', 'recruitment', 'services', 'activities']
const ALL_OFF = [...NEW_HUB, 'study', 'dues', 'elections', 'records']
const records = [...router.getRoutes(), ...later, ...officer]
const places = () => sitemap.value!.places

function person(roles: string[], { kind = 'branch', off = [] as string[], operator = false } = {}) {
  const pinia = createPinia()
  const session = useSession(pinia)
  const offices = roles.map((role) => ({ node: 'b-1', role, kind, nodeName: '一支部' }))
  session.me = {
    node: 'b-1',
    nodePath: [{ kind: operator ? kind : 'committee' }],
    offices,
    off,
    operator,
  } as never
  return Object.assign(session, { pinia })
}
type Person = ReturnType<typeof person>

function barOf(who: Person, path = '/') {
  const empty = createRouter({
    history: createMemoryHistory(),
    routes: [{ path: '/:rest(.*)*', component: {} }],
  })
  const provide = { [HERE as symbol]: computed(() => locate(places(), who, path)) }
  return mount(NavBar, { global: { plugins: [i18n, who.pinia, empty], provide } })
}
const entriesOf = (who: Person) =>
  barOf(who)
    .findAll('a')
    .map((link) => link.text().replace('Ctrl K', ''))
const officersPagesOf = (who: Person) =>
  trailsOf(places())
    .filter(({ pages }) => pages.every((page) => isOffered(page, who)))
    .map(({ pages }) => pages.at(-1)!.to)
    .filter((to) => to.startsWith('/org/'))

beforeAll(() => Promise.all([useLocale('zh'), loadSitemap(true)]))

describe('the navigation', () => {
  it('has five places for a member, and thirteen entries for the secretary of a new hub', () => {
    expect(entriesOf(person([], { off: NEW_HUB })).join(' ')).toBe('今天 会议 学习 支部 我')
    expect(entriesOf(person(['secretary'], { off: NEW_HUB, operator: true })).join(' ')).toBe(
      '召集 搜索 今天 会议 学习 支部 我 参与 待办 党员 党费 台账 设置',
    )
  })

  it('has 下级组织 for committees only', () => {
    expect(entriesOf(person(['secretary'], { kind: 'committee' }))).toContain('下级组织')
    expect(entriesOf(person(['secretary']))).not.toContain('下级组织')
  })

  it('leaves out a place whose part is off', () => {
    expect(entriesOf(person(['secretary'], { off: ALL_OFF })).join(' ')).not.toMatch(/学习|党费/)
  })

  it.each([
    ['/org/participation', 'participation'],
    ['/org', 'desk'],
    ['/org/audit', 'settings'],
    ['/org/enterprises/e-1', 'records'],
    ['/census/c-1', 'members'],
    ['/minutes/g-1', 'meetings'],
    ['/me/life', 'meetings'],
    ['/transfer/t-1', 'me'],
    ['/organisation', undefined],
  ])('marks the place of %s', (path, key) => {
    const marked = barOf(person(['secretary']), path).findAll('[aria-current]')
    expect(marked.map((link) => link.attributes('data-testid'))).toEqual(key ? [`nav-${key}`] : [])
  })

  it.each([
    ['operations', ['/org/rota', '/org/volunteering']],
    ['finance', ['/org/dues', '/org/dues-sheet', '/org/funds']],
    ['publicist', ['/org/lessons', '/org/study']],
  ])('offers %s, who is no officer, its own pages and no others', (role, own) => {
    expect(officersPagesOf(person([role]))).toEqual(own)
  })
})

describe('the sitemap', () => {
  const ROLES = ['secretary', 'deputy', 'organisation', 'publicity', 'discipline', 'instructor', 'finance']

  it.each(['branch', 'committee'])('gives nobody in a %s more than six tabs in a place', (kind) => {
    const who = person(ROLES, { kind, operator: true })
    expect(
      places()
        .filter((place) => offered(place.tabs, who).length > 6)
        .map(({ key }) => key),
    ).toEqual([])
  })

  it('has a place for every page of somebody who is signed in', () => {
    const everywhere = ['/', '/search', '/leave', '/:rest(.*)*']
    const who = person(ROLES, { operator: true })
    const lost = records
      .filter(
        ({ path, meta, redirect }) => !meta?.open && !meta?.bare && !redirect && !everywhere.includes(path),
      )
      .filter(({ path }) => {
        const here = locate(places(), who, path.replace(/:\w+(\([^)]*\))?\??/g, 'x'))
        // These two begin every path of their kind, so lying below them says nothing.
        return !here || (here.isBelow && ['/org', '/me'].includes(here.pages.at(-1)!.to))
      })
    expect(lost.map(({ path }) => path)).toEqual([])
  })

  it('names only pages that exist', () => {
    const known = records.map(({ path }) => path.replace(/\/:\w+\?$/, ''))
    const named = [...trailsOf(places()).map(({ pages }) => pages.at(-1)!), ...ACTIONS].map(({ to }) => to)
    expect(named.filter((to) => !known.includes(to.split('?')[0]!))).toEqual([])
    expect(Object.keys(SYNONYMS).filter((to) => !named.includes(to))).toEqual([])
  })

  it('knows the pages of a part that is off, and never those that cannot be', () => {
    const who = person(['secretary'], { off: ALL_OFF })
    const isOff = (path: string) => locate(places(), who, path)!.isOff
    expect(['/study/s-1', '/me/dues', '/org/funds', '/org/tasks/t-1', '/services/forum'].every(isOff)).toBe(
      true,
    )
    expect(['/points', '/me/data', '/services/appeal', '/org/sealed', '/meetings'].some(isOff)).toBe(false)
  })
})

describe('the search for pages', () => {
  const first = (who: Person, words: string) => findPages(places(), who, words)[0]?.page.to

  it.each([
    ['开会', '/summon'],
    ['qingjia', '/meetings?leave'],
    ['我想请假', '/meetings?leave'],
    ['纪要', '/meetings?minutes'],
    ['缴费', '/me/dues?pay'],
    ['jdf', '/me/dues?pay'],
    ['积分', '/points'],
    ['投票', '/summon?vote'],
    ['到会率', '/org/participation'],
    ['考勤表', '/org/attendance'],
    ['通讯录', '/org/members?phones'],
    ['咨询', '/ask'],
    ['换手机号', '/me/profile?phone'],
    ['调走', '/transfer/new'],
    ['Transfer out', '/transfer/new'],
  ])('finds by “%s” the page %s first', (words, to) => {
    expect(first(person(['secretary']), words)).toBe(to)
  })

  it('finds only what the person is offered', () => {
    expect(first(person([]), '通讯录')).toBeUndefined()
    expect(first(person(['secretary'], { off: ALL_OFF }), '党费')).toBeUndefined()
  })
})
