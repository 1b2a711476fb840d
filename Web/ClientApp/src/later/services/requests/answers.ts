import type { PartAnswer } from '@/shared/api/schema'

/** The four ways in which an agency answers its part. */
export const ANSWERS: PartAnswer[] = ['yes', 'yesIf', 'no', 'notOurs']
