import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  round: { order: 612, zh: '大家说', en: 'Rounds of opinions' },
  discussion: { order: 614, zh: '讨论情况', en: 'Discussions' },
}

export const zh = {
  actions: {
    'round.open': '发起大家说',
    'round.time': '调整大家说的时间',
    'round.close': '结束大家说',
    'round.publish': '公布大家说的结果',
    'round.hide': '隐藏意见',
    'round.restore': '恢复意见',
    'round.uphold': '驳回对隐藏意见的异议',
    'round.merge': '合并意见',
    'round.unmerge': '撤回意见的合并',
    'round.pick': '选择写入纪要的意见',
    'round.reply': '答复意见',
    'round.finish': '填写承诺的办理结果',
    'discussion.export': '导出讨论情况',
  },
}

export const en: typeof zh = {
  actions: {
    'round.open': 'opened a round',
    'round.time': "changed a round's time",
    'round.close': 'closed a round',
    'round.publish': "published a round's result",
    'round.hide': 'hid an opinion',
    'round.restore': 'restored an opinion',
    'round.uphold': 'rejected the dispute of a hidden opinion',
    'round.merge': 'merged opinions',
    'round.unmerge': 'took back a merge of opinions',
    'round.pick': 'chose an opinion for the record',
    'round.reply': 'replied to an opinion',
    'round.finish': 'reported on a promise',
    'discussion.export': 'exported a discussion',
  },
}
