import { joinWords, type Words } from '@/shared/i18n/translate'

export const own = {
  paused:
    '员工目录显示你已离职，你暂时不能查看私密事项。是否恢复由上级决定；没有上级的，由另一位委员或运维人员决定。',
  pausedMore: '查看进展',
  somebody: '有人',
  andMore: '{first}，另有 {n} 件',
  filter: '只看一类',
  all: '全部',
  own: '答复',
  waits: '有 {n} 件事等你',
  nothing: '今天没有要办的事',
  nothingLine: '有人提问、申请或申报时，会出现在这里。',
  by: '{day}到期',
  console: '进主持台',
  now: '正在进行',
  old: '下面是上次读到的，可能已有变化',
  more: '更多（{n} 类）',
  nonePlanned: '还没有安排下一次活动。',
  off: {
    one: '暂缓一件事',
    count: '已暂缓 {n} 项',
    list: '已暂缓的事',
    which: '哪一件',
    until: '暂缓到',
    deadline: '到期时',
    do: '暂缓',
    back: '现在恢复',
    returns: '{at}回到待办',
  },
}

/** What the lines of each feature say, by their kind. */
const features = Object.values(
  import.meta.glob<Words>('/src/**/deskLines.ts', { eager: true, import: 'zh', query: '?zh' }),
)

export default joinWords([own, ...features])
