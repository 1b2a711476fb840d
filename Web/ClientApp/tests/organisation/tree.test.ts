import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import TreeList from '@/officer/organisation/tree/TreeList.vue'
import { i18n } from '@/shared/i18n'

afterEach(() => vi.unstubAllGlobals())

it('keeps its pages when the tree changes, and shows nothing of the line that was left', async () => {
  let mark = '旧'
  vi.stubGlobal('fetch', async (path: string) => {
    if (path.includes('line=sector')) return new Promise(() => undefined)
    const id = path.includes('after=1') ? '2' : '1'
    const node = { id, name: mark + id, kind: 'branch' }
    return Response.json({ nodes: [node], next: id === '1' ? node : undefined })
  })
  const list = mount(TreeList, {
    props: { line: 'territory', changes: 0, open: new Set<string>() },
    global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } },
  })
  const names = () => flushPromises().then(() => list.findAll('.name').map((it) => it.text()))
  expect(await names()).toEqual(['旧1'])
  await list.get('button').trigger('click')
  expect(await names()).toEqual(['旧1', '旧2'])

  mark = '新'
  await list.setProps({ changes: 1 })
  expect(await names()).toEqual(['新1', '新2'])

  await list.setProps({ line: 'sector' })
  expect(await names()).toEqual([])
})
