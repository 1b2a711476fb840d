import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  'secretary-file': { order: 70, part: 'assessment', zh: '书记档案', en: 'Secretaries’ files' },
}

export const zh = {
  actions: {
    'secretary-file.answer': '答复档案有误',
    'secretary-file.export': '下载述职报告',
    'secretary-file.goal': '办理年度目标',
    'secretary-file.look': '查看书记档案',
    'secretary-file.object': '报告档案有误',
  },
}

export const en: typeof zh = {
  actions: {
    'secretary-file.answer': 'answered an objection to a file',
    'secretary-file.export': 'downloaded a debrief',
    'secretary-file.goal': 'took a step on a goal',
    'secretary-file.look': 'looked at secretaries’ files',
    'secretary-file.object': 'objected to a figure in their file',
  },
}
