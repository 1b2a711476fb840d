import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { beforeAll, describe, expect, it } from 'vitest'
import NamedSeats, { type Seated } from '@/officer/gatherings/console/NamedSeats.vue'
import '@/officer'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import Seats from '@/shared/components/Seats.vue'
import { peopleASeat, placesOf, seatsOf, type Hall } from '@/shared/components/seats'

const global = () => ({ plugins: [i18n, createPinia()] })
const tally = (hall: Hall) => {
  const found: Record<string, number> = {}
  for (const seat of seatsOf(hall)) found[seat] = (found[seat] ?? 0) + 1
  return found
}
beforeAll(async () => {
  await useWords(['console'])
  await useLocale('en')
  await useLocale('zh')
})

describe('the places of a hall', () => {
  it.each([1, 2, 3, 7, 12, 46, 73, 120])('%i seats stand apart, before the speaker, inside the hall', (n) => {
    const { at, apart } = placesOf(n)
    expect(at).toHaveLength(n)
    const near = at.flatMap(([x, y], i) => at.slice(i + 1).map(([a, b]) => Math.hypot(x - a, y - b)))
    // Seats are drawn with 0.31 of this as their radius.
    expect(Math.min(...near, 9)).toBeGreaterThan(0.7 * apart)
    for (const [x, y] of at) {
      expect(Math.hypot(x, y)).toBeGreaterThan(0.47)
      expect(Math.hypot(x, y)).toBeLessThan(1.001)
      expect(y).toBeLessThan(0.001)
    }
  })
  it('begin in the middle of the front row', () => {
    const [x, y] = placesOf(46).at[0]!
    expect(Math.abs(x)).toBeLessThan(0.2)
    expect(Math.hypot(x, y)).toBeCloseTo(0.48)
  })
})

describe('the seats of a hall', () => {
  it('fill from the front, one for each person', () => {
    expect(seatsOf({ expected: 6, here: 2, coming: 1, excused: 1 })).toEqual(
      'here here coming empty empty excused'.split(' '),
    )
    expect(tally({ expected: 46, here: 31, excused: 3 })).toEqual({ here: 31, empty: 12, excused: 3 })
  })
  it('count your own seat among them', () => {
    expect(tally({ expected: 46, here: 31, excused: 3, you: 'kept' })).toEqual({
      'you-kept': 1,
      here: 31,
      empty: 11,
      excused: 3,
    })
    expect(tally({ expected: 46, here: 32, excused: 3, you: 'here' })).toEqual({
      'you-here': 1,
      here: 31,
      empty: 11,
      excused: 3,
    })
    expect(seatsOf({ expected: 1, here: 1, you: 'here' })).toEqual(['you-here'])
  })
  it('are there for guests too', () => expect(tally({ expected: 3, here: 5 })).toEqual({ here: 5 }))

  it.each([
    [120, 1],
    [121, 2],
    [240, 2],
    [241, 5],
    [600, 5],
    [1200, 10],
    [2400, 20],
    [100_000, 1000],
  ])('of %i people stand for %i each', (people, each) => {
    expect(peopleASeat(people)).toBe(each)
    const seats = seatsOf({ expected: people, here: people / 2 })
    expect(seats.length).toBe(Math.round(people / each))
    expect(seats.filter((it) => it === 'here').length).toBe(Math.round(people / 2 / each))
  })
})

describe('the drawing of a hall', () => {
  const hall = (props: Hall) => mount(Seats, { props, global: global() })
  it('tells who will come and who is excused by shape, not by colour alone', () => {
    const drawing = hall({ expected: 6, here: 1, coming: 2, excused: 1 })
    const sizeOf = (seat: string) => Number(drawing.get(`.${seat}`).attributes('r'))
    expect(drawing.findAll('.said')).toHaveLength(2)
    expect(sizeOf('excused')).toBeLessThan(0.6 * sizeOf('empty'))
  })
  it('has the number beside it, and a sentence for who does not see it', async () => {
    const drawing = hall({ expected: 46, here: 31, excused: 3, you: 'kept' })
    expect(drawing.text()).toBe('31人在座')
    expect(drawing.get('[role=img]').attributes('aria-label')).toBe(
      '应到 46 人，31 人在座，3 人请假。给你留了座位。',
    )
    expect(drawing.findAll('circle')).toHaveLength(46)
    await useLocale('en')
    await drawing.vm.$nextTick()
    expect(drawing.get('[role=img]').attributes('aria-label')).toBe(
      "46 expected, 31 here, 3 can't come. A seat is kept for you.",
    )
    await useLocale('zh')
  })
  it('says before the beginning how many will come', () => {
    expect(hall({ expected: 46, coming: 38 }).text()).toBe('38人能来')
  })
  it('says for how many people a seat stands', () => {
    expect(hall({ expected: 300, here: 100 }).text()).toContain('一个座位代表 5 人')
  })
  it('moves only where few seats change', async () => {
    const drawing = hall({ expected: 46, here: 10 })
    await drawing.setProps({ here: 22 })
    expect(drawing.find('.few').exists()).toBe(true)
    await drawing.setProps({ here: 40 })
    expect(drawing.find('.few').exists()).toBe(false)
  })
})

describe('the hall with names', () => {
  it('reminds whose seat is empty, and nobody else', async () => {
    const people: Seated[] = [
      { id: '1', name: '傅梓超', state: 'empty' },
      { id: '2', name: '熊若', state: 'here', you: true },
      { id: '3', name: '王健', state: 'excused' },
    ]
    const drawing = mount(NamedSeats, { props: { people }, global: global() })
    expect(drawing.findAll('[data-testid=seat]').map((it) => it.text())).toEqual(['熊', '傅', '王'])
    expect(drawing.findAll('button').map((it) => it.attributes('aria-label'))).toEqual(['提醒傅梓超'])
    for (const seat of drawing.findAll('[data-testid=seat]')) await seat.trigger('click')
    expect(drawing.emitted('remind')).toEqual([[people[0]]])
  })
})
