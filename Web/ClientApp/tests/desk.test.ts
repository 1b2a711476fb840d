import { mount, RouterLinkStub } from '@vue/test-utils'
import { beforeAll, describe, expect, it } from 'vitest'
import type { MatterView } from '@/shared/api/schema'
import '@/officer'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import Matter from '@/officer/org/Matter.vue'

const DAY = 86_400_000
const row = (matter: Partial<MatterView>) =>
  mount(Matter, {
    props: {
      matter: {
        kind: 'transfer',
        node: 'b-1',
        theirs: false,
        count: 1,
        late: 0,
        id: 't-1',
        title: '傅梓超',
        ...matter,
      },
      first: true,
    },
    global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } },
  })
const leadsTo = (matter: Partial<MatterView>) => row(matter).findComponent(RouterLinkStub).props('to')

beforeAll(async () => {
  await useLocale('zh')
  await useWords(['org'])
})

describe('what waits for an officer', () => {
  it('leads to the one matter, or to the list of several', () => {
    expect(leadsTo({})).toBe('/transfer/t-1')
    expect(leadsTo({ count: 2 })).toBe('/org/transfers')
  })
  it('leads to the most urgent one where there is no list', () => {
    expect(leadsTo({ kind: 'minutes', count: 3, id: 'g-1' })).toBe('/minutes/g-1')
  })
  it('says how long it waits, and past the limit by how much', () => {
    const late = row({ since: Date.now() - 5 * DAY, due: Date.now() - 2 * DAY })
    expect(late.classes()).toContain('late')
    expect(late.text()).toContain('超了 2 天')
    expect(late.text()).toContain('傅梓超')
  })
  it('does not pretend to have counted more than a page', () => {
    expect(row({ kind: 'correction', count: 200 }).text()).toContain('99+')
  })
})
