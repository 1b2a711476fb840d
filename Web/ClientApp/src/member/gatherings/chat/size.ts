const UNITS = ['B', 'KB', 'MB', 'GB'] as const

/** `1.2 MB` */
export function sizeOf(bytes: number): string {
  const step = bytes < 1 ? 0 : Math.min(3, Math.floor(Math.log2(bytes) / 10))
  const size = bytes / 1024 ** step
  return `${step > 1 && size < 10 ? Number(size.toFixed(1)) : Math.round(size)} ${UNITS[step]}`
}
