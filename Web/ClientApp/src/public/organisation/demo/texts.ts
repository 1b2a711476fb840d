import { computed } from 'vue'
import { i18n } from '@/shared/i18n'

const zh = {
  lead: '这是演示，选一个身份进入',
  role: { member: '党员', secretary: '支部书记', headquarters: '总部' },
  guide: '演示导览',
  step: {
    called: '正在闪聚，给你留了座位。',
    speak: '在下面说一句话，就有积分。',
    earned: '已记给你。',
    console: '到一个人，亮一个座位。',
    takePart: '试写“末班车推迟半小时”，再给十条表态。',
    seating: '约两千人正在入座。“大家说”马上开始，由你主持。',
    writing: '大家正在写意见、表态。可以等倒计时，也可以提前结束写意见。',
    judging: '每人给十条意见表态，时间一到就排出先后。',
    closed: '轮到你了：合并相近的意见，答复前几条，再公布结果。',
    published: '可以再开一轮。不论问什么，演示里的人都回答“先办哪件实事”。',
  },
  today: '今天',
  toSeat: '去闪聚',
  toRoom: '去发言',
  toConsole: '看谁到了',
  toSecretary: '换成书记',
  toLecture: '去听党课',
}

const en: typeof zh = {
  lead: 'This is a demo. Enter as',
  role: { member: 'Member', secretary: 'Secretary', headquarters: 'Headquarters' },
  guide: 'Guide to the demo',
  step: {
    called: 'A flash gathering is on, and a seat is kept for you.',
    speak: 'Write a message below to earn a point.',
    earned: 'for taking part.',
    console: 'Seats fill as people come.',
    takePart: 'Give an opinion (try 末班车推迟半小时), then judge ten.',
    seating: 'About 2,000 people are taking their seats. You chair their round of opinions.',
    writing: 'They are writing and judging. Wait for the clock, or end the writing.',
    judging: 'Each person judges ten opinions. The result comes when the time is up.',
    closed: 'Your turn: merge alike opinions, reply to the leading ones, and publish.',
    published:
      'Open another round if you like. Whatever you ask, the demo’s people say what to improve first.',
  },
  today: 'Today:',
  toSeat: 'Join it',
  toRoom: 'Earn a point',
  toConsole: 'See the seats',
  toSecretary: 'Be the secretary',
  toLecture: 'Next: a lecture',
}

/** They come with the demo's components and not with a page, so that other hubs never load them. */
export const texts = computed(() => (i18n.global.locale.value === 'en' ? en : zh))
