import { mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { beforeAll, describe, expect, it } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import Leave from '@/member/core/leave/Leave.vue'
import { LinkedText } from '@/member/gatherings/room/LinkedText'
import { piecesOf } from '@/member/gatherings/room/links'

beforeAll(async () => {
  await useWords(['leave'])
  await useLocale('zh')
})

const linksOf = (text: string) => piecesOf(text).flatMap((it) => it.url ?? [])

describe('links in messages', () => {
  it.each([
    ['看https://12371.cn/2026/a?x=1#p，很好', ['https://12371.cn/2026/a?x=1#p']],
    ['(https://example.cn/a).', ['https://example.cn/a']],
    [
      'https://example.cn/a_(b) 和 https://b.example.cn。',
      ['https://example.cn/a_(b)', 'https://b.example.cn'],
    ],
    ['https://example.cn看这里', ['https://example.cn']],
    ['https://example.cn/a看这里', ['https://example.cn/a']],
    ['搜https://example.cn/s?wd=党建&b=2 看', ['https://example.cn/s?wd=党建&b=2']],
    ['https://example.cn/wiki/中国。', ['https://example.cn/wiki/中国']],
    ['https://аррӏе.com/id', ['https://аррӏе.com/id']],
    ['http://example.cn javascript:alert(1) ftp://example.cn https:// https://localhost', []],
    ['https://example.cn@evil.example', ['https://example.cn']],
  ])('are the https addresses of %s', (text, expected) => {
    expect(linksOf(text)).toEqual(expected)
    expect(
      piecesOf(text)
        .map((it) => it.text)
        .join(''),
    ).toBe(text)
  })

  it('lead over the page that names the site, and tell it nothing of where they came from', () => {
    const row = mount(() => LinkedText({ text: '<b>看</b>\nhttps://example.cn/a b' }, {} as never))
    const link = row.get('a')
    expect(row.text()).toContain('<b>看</b>')
    expect(link.attributes('href')).toBe('/leave?to=https%3A%2F%2Fexample.cn%2Fa')
    expect(link.attributes('rel')).toBe('noopener noreferrer')
  })
})

describe('the page before a link leads out', () => {
  async function at(to: string) {
    const routes = [{ path: '/:rest(.*)*', component: Leave }]
    const router = createRouter({ history: createMemoryHistory(), routes })
    await router.push({ path: '/leave', query: { to } })
    return mount(Leave, {
      global: { plugins: [i18n, createPinia(), router], stubs: { RouterLink: RouterLinkStub } },
    })
  }

  it('shows the host and waits', async () => {
    const page = await at('https://www.12371.cn/a')
    expect(page.get('[data-testid=leave-host]').text()).toBe('www.12371.cn')
    expect(page.get('[data-testid=leave-go]').attributes('href')).toBe('https://www.12371.cn/a')
    expect(page.find('[data-testid=leave-disguised]').exists()).toBe(false)
  })

  it('shows a name in foreign letters for what it is', async () => {
    const page = await at('https://аррӏе.com/id')
    expect(page.get('[data-testid=leave-host]').text()).toMatch(/^xn--/)
    expect(page.get('[data-testid=leave-disguised]').text()).toContain('аррӏе.com')
  })

  it.each([
    'javascript:alert(1)',
    'http://example.cn',
    'https://12371.cn@evil.example',
    '//evil.example',
    '',
  ])('leads nowhere with %s', async (to) => expect((await at(to)).find('a').exists()).toBe(false))
})
