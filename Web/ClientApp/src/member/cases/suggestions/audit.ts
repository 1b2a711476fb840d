import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  suggestion: { order: 440, zh: '建议', en: 'Suggestions' },
}

export const zh = {
  actions: {
    'suggestion.answer': '答复建议',
  },
}

export const en: typeof zh = {
  actions: {
    'suggestion.answer': 'answered a suggestion',
  },
}
