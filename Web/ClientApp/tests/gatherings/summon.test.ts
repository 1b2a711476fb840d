import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import '@/officer'
import Summon from '@/officer/gatherings/summon/Summon.vue'
import { i18n, useLocale, useWords } from '@/shared/i18n'

const replace = vi.fn()
vi.mock('vue-router', () => ({ useRouter: () => ({ replace }), useRoute: () => ({ query: {} }) }))
beforeAll(async () => {
  await useLocale('zh')
  await useWords(['summon', 'agenda'])
})
afterEach(() => vi.unstubAllGlobals())

const NODE = { id: 'n', name: '远山', members: 46, subtreeMembers: 46 }

const KINDS = [
  { type: 'flash', agenda: [], hasScope: true },
  { type: 'branchMeeting', agenda: [{ title: '到会情况' }, { title: '表决' }], votes: true },
  {
    type: 'branchCommittee',
    agenda: [],
    refusal: { rule: 'kind.small-committee', zh: '委员不足 3 人', en: '' },
  },
]

function answer(path: string, node: typeof NODE) {
  if (path.includes('meeting-kinds')) return { kinds: KINDS }
  if (!path.includes('meeting-preview')) return [node]
  const vote = path.includes('branchMeeting') ? { base: 13, present: 7, ayes: 7 } : undefined
  const names = [{ member: 'm-1', name: '王富' }]
  return { expected: node.subtreeMembers, invited: node.subtreeMembers, names, gaps: { count: 0 }, vote }
}

it('asks for an SMS only where the hub can send one, and for the reason of an emergency', async () => {
  const sent: string[] = []
  let channels = ['weCom']
  vi.stubGlobal('fetch', (path: string, init?: RequestInit) => {
    if (init?.method === 'POST') sent.push(String(init.body))
    return Promise.resolve(Response.json(path === '/api/channels' ? channels : answer(path, NODE)))
  })
  const open = async () => {
    const it = mount(Summon, { global: { plugins: [i18n, createPinia()] } })
    await flushPromises()
    return it
  }
  expect((await open()).find('[data-testid=summon-sms]').exists()).toBe(false)
  channels = ['weCom', 'sms']
  const it = await open()
  await it.find('[data-testid=summon-topic]').setValue('防汛')
  await it.find('[data-testid=summon-sms]').setValue(true)
  await it.find('[data-testid=summon-emergency]').setValue(true)
  await it.find('[data-testid=summon-why]').setValue('disaster')
  await it.find('form').trigger('submit')
  await flushPromises()
  expect(JSON.parse(sent[0]!)).toMatchObject({ topic: '防汛', sms: true, emergency: 'disaster' })
})

/** The page for one organisation, and what was sent from it. */
async function page(members: number, subtreeMembers: number) {
  const sent: string[] = []
  vi.stubGlobal('fetch', (path: string, init?: RequestInit) => {
    if (init?.method === 'POST') sent.push(path)
    return Promise.resolve(Response.json(answer(path, { ...NODE, members, subtreeMembers })))
  })
  const it = mount(Summon, { global: { plugins: [i18n, createPinia()] } })
  await flushPromises()
  await it.find('[data-testid=summon-quick]').trigger('click')
  await flushPromises()
  return { it, sent }
}

it('calls a branch at once, and asks before it calls thousands', async () => {
  expect((await page(46, 46)).sent.length).toBe(1)
  const { it, sent } = await page(0, 10_730)
  expect(sent).toEqual([])
  expect(it.find('[data-testid=ask-confirm]').text()).toBe('召集 10,730 人')
  await it.find('dialog form').trigger('submit')
  expect(sent.length).toBe(1)
})

it('lets the kind decide the scope, the agenda and what a vote needs, and says why a kind is missing', async () => {
  const { it } = await page(5, 60)
  await it.find('[data-testid=summon-kind-branchMeeting]').setValue(true)
  await flushPromises()
  expect(it.findAll('[name=scope]')).toEqual([])
  expect(it.findAll<HTMLInputElement>('[data-testid=agenda-title]').map((it) => it.element.value)).toEqual([
    '到会情况',
    '表决',
  ])
  expect(it.find('[data-testid=summon-expected]').text()).toContain('王富')
  expect(it.find('[data-testid=summon-gate]').text()).toBe('表决需 7 人到会、7 票赞成')
  expect(it.find('[data-testid=summon-not-offered]').text()).toContain('委员不足 3 人')
})

it('offers the usual agenda in the language of the page', async () => {
  await useLocale('en')
  onTestFinished(() => useLocale('zh'))
  const { it } = await page(5, 60)
  await it.find('[data-testid=summon-kind-branchMeeting]').setValue(true)
  await flushPromises()
  const titles = it.findAll<HTMLInputElement>('[data-testid=agenda-title]').map((it) => it.element.value)
  expect(titles).toEqual(['Attendance', 'Vote'])
})

it('offers this level alone only where it leaves somebody out and calls somebody', async () => {
  const choices = async (...people: [number, number]) =>
    (await page(...people)).it.findAll('[name=scope]').length
  expect(await choices(46, 46)).toBe(0)
  expect(await choices(0, 10_730)).toBe(0)
  expect(await choices(5, 60)).toBe(2)
})

/** Fills in the form, sends it one way, and answers what the hub was asked for. */
async function summoned(way: 'quick' | 'form', fields: Record<string, string | boolean>, people = 62) {
  const sent: object[] = []
  vi.stubGlobal('fetch', (path: string, init?: RequestInit) => {
    if (init?.method === 'POST') sent.push({ ...JSON.parse(String(init.body)), id: undefined })
    return Promise.resolve(Response.json(answer(path, { ...NODE, members: people, subtreeMembers: people })))
  })
  const it = mount(Summon, { global: { plugins: [i18n, createPinia()] } })
  await flushPromises()
  for (const [name, value] of Object.entries(fields))
    await it.find(`[data-testid=summon-${name}]`).setValue(value)
  await it.find('[name=minutes][value="15"]').setValue(true)
  const quick = it.find('[data-testid=summon-quick]')
  await (way === 'quick' ? quick.trigger('click') : it.find('form').trigger('submit'))
  await flushPromises()
  if (people >= 100) await it.find('dialog form').trigger('submit')
  return { sent, label: quick.text() }
}

it.each([62, 2_000])('summons a trial of %i by the quick button when 试开 is ticked', async (people) => {
  const { sent, label } = await summoned('quick', { trial: true }, people)
  expect(sent).toMatchObject([{ trial: true, type: 'flash', minutes: 15, topic: '试一试入座、发言和投票' }])
  expect(label).toMatch(/^马上试开.*15 分钟$/)
})

it('sends what the form shows by either button, and nothing while a field is missing', async () => {
  const fields = { topic: '防汛', place: '值班室', emergency: true, why: 'disaster' }
  const { sent } = await summoned('quick', fields)
  expect(sent).toMatchObject([{ topic: '防汛', place: '值班室', emergency: 'disaster' }])
  expect(sent).toEqual((await summoned('form', fields)).sent)
  expect((await summoned('quick', { emergency: true })).sent).toEqual([])
})
