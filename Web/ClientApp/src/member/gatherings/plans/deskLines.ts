import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  proposal: { page: (id) => `/meeting/${id}` },
}

export const zh = {
  proposal: {
    named: '{name}为“{title}”建议议题：{detail}',
    one: '有人为“{title}”建议了议题',
    many: '“{title}”等 {n} 次会议有议题建议',
    act: '答复',
    line: '列入议程，或说明原因',
  },
}

export const en: typeof zh = {
  proposal: {
    named: '{name} proposes for “{title}”: {detail}',
    one: 'Items proposed for “{title}”',
    many: 'Items proposed for {n} meetings, “{title}” first',
    act: 'Answer',
    line: 'Add them to the agenda, or say why not',
  },
}
