import type { RoundNotice } from '@/shared/api/schema'

export const MAX_LENGTH = { question: 100, opinion: 140 }
/** How many opinions each person is asked to judge. */
export const HAND = 10
export const MAX_MINUTES = 30

export const isRunning = ({ stage }: Pick<RoundNotice, 'stage'>) => stage === 'writing' || stage === 'judging'
