import { describe, expect, it, vi } from 'vitest'
import { isOutside } from '@/member/organisation/virtual/api'
import { post } from '@/shared/api/http'
import { sizeText } from '@/member/organisation/virtual/words'

describe('virtual branches', () => {
  const t = (key: string, named: Record<string, unknown>) => `${key} ${String(named.n)}`
  it('tell strangers a band as people read it, never a bare number', () => {
    expect(sizeText('10-49', t)).toBe('virtual.size 10–49')
    expect(sizeText('50000+', t)).toBe('virtual.sizePlus 50000')
  })
  it('have ids of their own that the hub takes', async () => {
    vi.stubGlobal('fetch', async () => Response.json({}))
    const virtual = await post('/api/virtual-branches', {} as never)
    const group = await post('/api/life-groups', {} as never)
    vi.unstubAllGlobals()
    expect(virtual.id).toMatch(/^v-[A-Za-z0-9_-]{22}$/)
    expect(group.id).toMatch(/^l-[A-Za-z0-9_-]{22}$/)
    expect([virtual.id, group.id, 'b-1'].map(isOutside)).toEqual([true, true, false])
  })
})
