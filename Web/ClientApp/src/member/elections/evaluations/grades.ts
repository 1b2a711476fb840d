import type { Grade } from '@/shared/api/schema'
import { i18n } from '@/shared/i18n'

/** In the order of the counts. */
export const GRADES: Grade[] = ['excellent', 'qualified', 'basicallyQualified', 'unqualified']
export const MIN_FORMS = 5
export const wordOf = (grade: Grade) => i18n.global.t(`evaluations.grade.${grade}`)
export const gradeOptions = () => GRADES.map((it) => [it, wordOf(it)] as const)
