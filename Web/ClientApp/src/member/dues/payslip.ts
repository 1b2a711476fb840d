export const INCOMES = [
  'monthly',
  'annual',
  'selfEmployed',
  'retired',
  'farmer',
  'student',
  'jobless',
  'onRelief',
] as const
type Income = (typeof INCOMES)[number]

/** What is asked for each kind of income. A finance officer already has the net amount. */
export function itemsOf(income: Income, net: boolean): string[] {
  if (income === 'selfEmployed') return ['first', 'second', 'third']
  if (income === 'retired') return ['pension']
  if (income !== 'monthly' && income !== 'annual') return []
  return net ? ['net'] : ['pay', 'tax', 'insurance', 'housing', 'annuity']
}

/** The quarter's average, rounded half up, or the first item less the others. */
export function baseOf(income: Income, [first = 0, ...others]: number[]): number {
  const rest = others.reduce((sum, it) => sum + it, 0)
  return income === 'selfEmployed' ? Number(BigInt(first + rest + 1) / BigInt(3)) : first - rest
}
