import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { beforeAll, describe, expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n, useLocale } from '@/shared/i18n'
import { routes } from '@/officer'
import Tools from '@/shared/pages/Tools.vue'
import NavBar from '@/shared/shell/NavBar.vue'
import { useSession } from '@/shared/stores/session'

beforeAll(() => useLocale('zh'))

describe('the side bar', () => {
  it('keeps the desk marked on the screens below it, and on no other', async () => {
    const router = createRouter({
      history: createMemoryHistory(),
      routes: [{ path: '/:rest(.*)*', component: { template: '' } }],
    })
    const pinia = createPinia()
    const session = useSession(pinia)
    session.me = { node: 'b-1', offices: [{ node: 'b-1', role: 'secretary', nodeName: '' }] } as never
    const bar = mount(NavBar, { global: { plugins: [i18n, pinia, router] } })
    expect(bar.find('[aria-current]').exists(), 'before the first page is known').toBe(false)
    const desk = () => bar.find('[data-testid=nav-desk]')
    for (const path of ['/org', '/org/audit', '/org/enterprises/e-1', '/stats', '/census/c-1']) {
      await router.push(path)
      expect(desk().attributes('aria-current'), path).toBe('page')
    }
    for (const path of ['/', '/me', '/transfer', '/organisation']) {
      await router.push(path)
      expect(desk().attributes('aria-current'), path).toBeUndefined()
    }
  })
})

describe('an officer', () => {
  it('has four tools in the navigation beside the search', () => {
    const pinia = createPinia()
    useSession(pinia).me = { operator: true, offices: [{ node: 'b-1', role: 'secretary' }] } as never
    const router = createRouter({
      history: createMemoryHistory(),
      routes: [{ path: '/:rest(.*)*', component: {} }],
    })
    const tools = mount(NavBar, { global: { plugins: [i18n, pinia, router] } }).findAll('.tool')
    expect(tools.map((it) => it.text())).toEqual(['搜索', '名册', '会议', '党费', '统计'])
  })
})

describe('a post that makes nobody an officer', () => {
  it.each([
    ['operations', ['/org/meetings', '/org/meetings', '/org/volunteering', '/org/rota']],
    ['finance', ['/org/dues', '/org/dues', '/org/funds']],
    ['publicist', ['/org/lessons', '/org/study']],
  ])('offers %s its own pages and no others', (role, own) => {
    const pinia = createPinia()
    useSession(pinia).me = { node: 'b-1', offices: [{ node: 'b-1', role, nodeName: '' }] } as never
    const router = createRouter({
      history: createMemoryHistory(),
      routes: [...routes, { path: '/:rest(.*)*', component: { template: '' } }],
    })
    const global = { plugins: [i18n, pinia, router] }
    const links = [...mount(NavBar, { global }).findAll('.tool'), ...mount(Tools, { global }).findAll('a')]
    expect(links.map((it) => it.attributes('href'))).toEqual(['/search', ...own])
  })
})
