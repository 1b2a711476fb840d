const GROUPS = [6, 6, 6, 1]

/** Digits only; full-width digits count as digits. */
export function digitsOf(text: string): string {
  return text.normalize('NFKC').replace(/\D/g, '').slice(0, 19)
}

/** 110108 201206 000123 4: region, month of joining, serial, check digit. */
export function spaced(digits: string): string {
  const parts: string[] = []
  let from = 0
  for (const size of GROUPS) {
    if (from >= digits.length) break
    parts.push(digits.slice(from, from + size))
    from += size
  }
  return parts.join(' ')
}

/** Code points, as the hub counts them. */
export const codePoints = (text: string) => [...text.normalize('NFC')].length
