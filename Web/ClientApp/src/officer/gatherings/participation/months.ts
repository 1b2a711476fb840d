/** A month is written as 2027-09, so that months compare as texts do. */
export const toMonth = (year: number, month: number) => `${year}-${String(month).padStart(2, '0')}`
export const yearOf = (month: string) => Number(month.slice(0, 4))
/** From 1 to 12. */
export const numberOf = (month: string) => Number(month.slice(5, 7))

export const parseMonth = (text: unknown) =>
  typeof text === 'string' && /^\d{4}-(0[1-9]|1[0-2])$/.test(text) ? text : undefined

export function addMonths(month: string, count: number): string {
  const index = yearOf(month) * 12 + numberOf(month) - 1 + count
  return toMonth(Math.floor(index / 12), (index % 12) + 1)
}

export const monthsOf = (year: number) => Array.from({ length: 12 }, (_, at) => toMonth(year, at + 1))
